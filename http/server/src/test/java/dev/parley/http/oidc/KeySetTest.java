package dev.parley.http.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The practices of RFC 8725 that concern keys and headers. */
@Tag("slow")
final class KeySetTest {
    private static final Payload CLAIMS = new Payload("{\"exp\":1}");

    private static KeySet setOf(JWK... keys) throws ProviderFailure {
        return KeySet.ofStored(KeySet.parse(new JWKSet(List.of(keys)).toString().getBytes(UTF_8))
                .toBytes());
    }

    private static Jwt signed(JWSHeader.Builder header, Payload claims, JWSSigner signer) throws Exception {
        var token = new JWSObject(header.build(), claims);
        token.sign(signer);
        return Jwt.parse(token.serialize());
    }

    private static JWSHeader.Builder es256() {
        return new JWSHeader.Builder(JWSAlgorithm.ES256);
    }

    @Test
    void aKeyVerifiesExactlyOneAlgorithm() throws Exception {
        RSAKey key = new RSAKeyGenerator(2_048).generate();
        KeySet pss = setOf(new RSAKey.Builder(key).algorithm(JWSAlgorithm.PS384).build());
        for (JWSAlgorithm algorithm : JWSAlgorithm.Family.RSA) {
            Jwt jwt = signed(new JWSHeader.Builder(algorithm), CLAIMS, new RSASSASigner(key));
            assertEquals(
                    algorithm.equals(JWSAlgorithm.RS256),
                    setOf(key).signerOf(jwt).isPresent());
            assertEquals(algorithm.equals(JWSAlgorithm.PS384), pss.signerOf(jwt).isPresent());
        }
    }

    @Test
    void weakKeysAndEncryptionKeysAreSkippedAndOrderDoesNotMatter() throws Exception {
        ECKey first = TestProvider.newKey();
        ECKey second = TestProvider.newKey();
        JWK weak = new RSAKeyGenerator(1_024, true).generate();
        JWK encrypting =
                new ECKeyGenerator(Curve.P_256).keyUse(KeyUse.ENCRYPTION).generate();
        assertEquals(
                setOf(first, second).toBytes(),
                setOf(weak, second, encrypting, first).toBytes());
        assertThrows(
                ProviderFailure.class,
                () -> KeySet.parse("{\"keys\":[{\"kty\":\"oct\",\"k\":\"AAAA\"}]}".getBytes(UTF_8)));
    }

    @Test
    void aTokenCannotBringItsOwnKeyOrASignatureOfZeros() throws Exception {
        KeySet trusted = setOf(TestProvider.newKey());
        ECKey foreign = TestProvider.newKey();
        assertEquals(
                Optional.empty(),
                trusted.signerOf(signed(es256().jwk(foreign.toPublicJWK()), CLAIMS, new ECDSASigner(foreign))));
        String zeros =
                es256().build().toBase64URL() + "." + CLAIMS.toBase64URL() + "." + Base64URL.encode(new byte[64]);
        assertEquals(Optional.empty(), trusted.signerOf(Jwt.parse(zeros)));
    }

    @Test
    void otherKindsOfTokenAndAmbiguousClaimsAreRefused() throws Exception {
        var signer = new ECDSASigner(TestProvider.newKey());
        assertEquals(
                1_000,
                signed(es256().type(new JOSEObjectType("at+JWT")), CLAIMS, signer)
                        .expiresAtMillis());
        assertThrows(InvalidJwt.class, () -> signed(es256().type(new JOSEObjectType("logout+jwt")), CLAIMS, signer));
        assertThrows(InvalidJwt.class, () -> signed(es256().criticalParams(Set.of("x")), CLAIMS, signer));
        for (String claims : List.of(
                "{'exp':1,'sub':'a','sub':'b'}",
                "{'exp':1,'sub':'é'}",
                "{'exp':1e300}",
                "{'exp':'1'}",
                "{'exp':1,'events':{}}")) {
            var latin1 = new Payload(claims.replace('\'', '"').getBytes(StandardCharsets.ISO_8859_1));
            assertThrows(InvalidJwt.class, () -> signed(es256(), latin1, signer), claims);
        }
    }
}
