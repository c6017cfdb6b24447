package io.revtree.server.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.SignedJWT;
import io.revtree.server.transport.Refusal;
import java.text.ParseException;
import org.jspecify.annotations.Nullable;

/** A JSON Web Token with a signature by a public-key algorithm. Nothing in it is proven until a key {@link #signer signs} it. */
record SignedToken(SignedJWT jwt, JWTClaimsSet claims) {

    private static final int CHARS_MAX = 16 << 10;
    private static final int RSA_BITS_MIN = 2_048;

    /** Returns whether a bearer token is meant as a JSON Web Token: it begins like a JSON object in Base64, and has parts. */
    static boolean isMeant(String text) {
        return text.startsWith("e") && text.indexOf('.') < text.lastIndexOf('.');
    }

    /**
     * Parses a token.
     *
     * @throws Refusal if it is malformed or too long, or has no signature of an accepted kind
     */
    static SignedToken parse(String text) {
        if (text.length() > CHARS_MAX) {
            throw refusal("is longer than 16 KiB; let its issuer put fewer groups or claims into it");
        }
        JWT jwt;
        JWTClaimsSet claims;
        try {
            jwt = JWTParser.parse(text);
            claims = jwt.getJWTClaimsSet();
        } catch (ParseException | RuntimeException e) { // without the cause, which can quote the token
            throw refusal("is not a well-formed JSON Web Token; send it unchanged, as its issuer made it");
        }
        if (!(jwt instanceof SignedJWT signed) || claims == null) {
            throw refusal("is unsigned or encrypted; send a signed one");
        }
        JWSAlgorithm algorithm = signed.getHeader().getAlgorithm();
        if (!JWSAlgorithm.Family.RSA.contains(algorithm) && !JWSAlgorithm.Family.EC.contains(algorithm)) {
            throw refusal("is not signed with RSA or ECDSA; let its issuer use an algorithm such as RS256");
        }
        return new SignedToken(signed, claims);
    }

    /** Returns the refusal of a token. The reason continues "the token", and quotes nothing of it. */
    static Refusal refusal(String reason) {
        return new Refusal(Refusal.Reason.UNAUTHENTICATED, "the token " + reason);
    }

    /** Returns the key that has made the signature; null if none of the set has. Keys and addresses in the token count for nothing. */
    @Nullable
    JWK signer(JWKSet keys) {
        return new JWKSelector(JWKMatcher.forJWSHeader(jwt.getHeader()))
                .select(keys).stream().filter(this::isSignedBy).findFirst().orElse(null);
    }

    private boolean isSignedBy(JWK key) {
        try {
            JWSVerifier verifier;
            if (key instanceof RSAKey rsa && rsa.size() >= RSA_BITS_MIN) {
                verifier = new RSASSAVerifier(rsa);
            } else if (key instanceof ECKey curve) {
                verifier = new ECDSAVerifier(curve);
            } else {
                return false;
            }
            return jwt.verify(verifier);
        } catch (JOSEException e) {
            return false; // the key does not fit the algorithm
        }
    }
}
