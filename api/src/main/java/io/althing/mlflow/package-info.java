/** MLflow's REST API of the model registry, translated into the registry's commands and queries. */
package io.althing.mlflow;
