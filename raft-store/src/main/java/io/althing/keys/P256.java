package io.althing.keys;

import java.io.IOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.SignatureException;
import java.security.interfaces.ECKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.ParametersWithRandom;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.StandardDSAEncoding;

/**
 * ECDSA on the curve that most certificates use, P-256. Keys of other curves are refused, so that the JDK asks its next provider. Bouncy
 * Castle's own provider would prepare every curve it knows at the first key.
 */
final class P256 {
    private static final String NAME = "secp256r1";
    private static final int BITS = 256;
    private static final ECDomainParameters CURVE = new ECDomainParameters(CustomNamedCurves.getByName(NAME));

    private P256() {}

    private static boolean isOrder(BigInteger order) {
        return order.equals(CURVE.getN());
    }

    /** Signatures with SHA-256. */
    static final class Signatures extends PlainSignature {
        private final ECDSASigner signer = new ECDSASigner();
        private final MessageDigest digest;

        Signatures() throws NoSuchAlgorithmException {
            this.digest = MessageDigest.getInstance("SHA-256");
        }

        private static void require(boolean suits) throws InvalidKeyException {
            if (!suits) {
                throw new InvalidKeyException("this is no such key on P-256");
            }
        }

        @Override
        protected void engineInitVerify(PublicKey key) throws InvalidKeyException {
            require(key instanceof ECPublicKey known && isOrder(known.getParams().getOrder()));
            ECPoint point = ((ECPublicKey) key).getW();
            try {
                signer.init(false, new ECPublicKeyParameters(
                        CURVE.getCurve().createPoint(point.getAffineX(), point.getAffineY()), CURVE));
            } catch (IllegalArgumentException e) {
                throw new InvalidKeyException("this point is not on P-256", e);
            }
            digest.reset();
        }

        @Override
        protected void engineInitSign(PrivateKey key) throws InvalidKeyException {
            require(key instanceof ECPrivateKey && isOrder(((ECKey) key).getParams().getOrder()));
            signer.init(true, new ParametersWithRandom(new ECPrivateKeyParameters(((ECPrivateKey) key).getS(), CURVE),
                    new SecureRandom()));
            digest.reset();
        }

        @Override
        protected void engineUpdate(byte one) {
            digest.update(one);
        }

        @Override
        protected void engineUpdate(byte[] bytes, int from, int length) {
            digest.update(bytes, from, length);
        }

        @Override
        protected byte[] engineSign() throws SignatureException {
            BigInteger[] numbers = signer.generateSignature(digest.digest());
            try {
                return StandardDSAEncoding.INSTANCE.encode(CURVE.getN(), numbers[0], numbers[1]);
            } catch (IOException e) {
                throw new SignatureException(e);
            }
        }

        @Override
        protected boolean engineVerify(byte[] signature) throws SignatureException {
            byte[] hash = digest.digest();
            try {
                BigInteger[] numbers = StandardDSAEncoding.INSTANCE.decode(CURVE.getN(), signature);
                return signer.verifySignature(hash, numbers[0], numbers[1]);
            } catch (IOException | IllegalArgumentException e) {
                throw new SignatureException("these bytes are no ECDSA signature", e);
            }
        }
    }

    /** Makes keys, of the JDK's own classes. */
    static final class Keys extends KeyPairGeneratorSpi {
        private SecureRandom random = new SecureRandom();

        @Override
        public void initialize(int bits, SecureRandom source) {
            if (bits != BITS) {
                throw new InvalidParameterException("P-256 has keys of " + BITS + " bits only");
            }
            this.random = source;
        }

        @Override
        public void initialize(AlgorithmParameterSpec wanted, SecureRandom source)
                throws InvalidAlgorithmParameterException {
            boolean suits = (wanted instanceof ECGenParameterSpec named && named.getName().equals(NAME))
                    || (wanted instanceof ECParameterSpec curve && isOrder(curve.getOrder()));
            if (!suits) {
                throw new InvalidAlgorithmParameterException("not P-256");
            }
            this.random = source;
        }

        @Override
        public KeyPair generateKeyPair() {
            var generator = new ECKeyPairGenerator();
            generator.init(new ECKeyGenerationParameters(CURVE, random));
            var pair = generator.generateKeyPair();
            var point = ((ECPublicKeyParameters) pair.getPublic()).getQ();
            var secret = ((ECPrivateKeyParameters) pair.getPrivate()).getD();
            try {
                AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
                curve.init(new ECGenParameterSpec(NAME));
                var parameters = curve.getParameterSpec(ECParameterSpec.class);
                KeyFactory keys = KeyFactory.getInstance("EC");
                return new KeyPair(keys.generatePublic(new ECPublicKeySpec(
                        new ECPoint(point.getAffineXCoord().toBigInteger(), point.getAffineYCoord().toBigInteger()),
                        parameters)), keys.generatePrivate(new ECPrivateKeySpec(secret, parameters)));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this JDK does not know P-256", e);
            }
        }
    }
}
