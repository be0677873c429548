apiVersion: v2
name: althing
description: One machine of an Althing cluster, a node and its region's agents. Install it once in each region.
type: application
version: 0.1.0
appVersion: "0.1.0"
