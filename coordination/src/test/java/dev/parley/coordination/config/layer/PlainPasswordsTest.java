package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

class PlainPasswordsTest {
    private static final String LAYER = "shop/prod/";

    /** @param lines of the form {@code name=text} */
    private static List<String> select(boolean recognized, String lines) {
        return lines.lines()
                .filter(line -> {
                    String[] parts = line.split("=", 2);
                    return isRecognized(parts[0], StringNode.valueOf(parts[1])) == recognized;
                })
                .toList();
    }

    private static boolean isRecognized(String entry, JsonNode value) {
        return !PlainPasswords.in(LAYER + entry, value).isEmpty();
    }

    private static JsonNode json(String text) {
        return StrictJson.stored(Bytes.utf8(text.replace('\'', '"')));
    }

    @Test
    void recognizesPasswordsUnderTheirUsualNames() {
        assertEquals(List.of(), select(false, """
                db/password=correct-horse-8271
                db.password=hunter2
                DB_PASSWORD=postgres
                PGPASSWORD=secret
                adminPassword=Swordfish
                password=correct horse battery staple
                password=old-password
                password=123456
                password=pa$$ w0rd
                password={noop}hunter2
                server.ssl.key-store-password=s3cr3t!
                sources[0].password=Tr0ub4dor&3
                messages/broker/password=hunter2
                ssh/passphrase=opensesame
                DB_PASS=hunter
                smtp/auth/pass=hunter2
                oauth/client-secret=abcdefgh
                jwt.secret=mysupersecretkey
                stripe/apiKey=sk_live_abcdef
                api/key=abcdef
                AWS_SECRET_ACCESS_KEY=wJalrXUtnFEMI/K7MDENG+bPxRfiCY
                auth-token=Bearer abc123
                github/token=ghp_16C7e42F292c6912E7710c838347Ae178B4a
                token=abc123
                secret=correct-horse-8271
                SECRET_KEY=django-insecure-4f!x9
                url=postgres://shop:hunter2@db/shop
                cache=redis://:hunter2@cache:6379
                url=jdbc:mysql://db/shop?user=shop&password=hunter2
                connection=Server=db;User Id=sa;Password=hunter2;
                pem=-----BEGIN PRIVATE KEY-----\\nAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
                """));
    }

    @Test
    void passesNamesThatOnlyMentionASecret() {
        assertEquals(List.of(), select(true, """
                password.min-length=12345
                password-min-length=twelve
                password-file=secrets1
                password-encoder=argon2-v19
                passwordPolicy=strong2
                password/reset-url=https://shop.example/reset
                token-uri=https://id.example/token
                token.ttl=86400
                max-tokens=100000
                max-token=100000
                cost-per-token=0.000002
                jwt/expiry/access-token=86400000
                timeouts/password=30000
                reset-password=mail-v2
                templates/forgot-password=forgot2
                features/show-password=variant2
                bypass=cache01
                compass=north1
                proxy_pass=backend1
                fastcgi_pass=php-fpm:9000
                render/pass=gbuffer2
                secretName=shop-db-2024
                existingSecret=postgres14
                auth/existingSecretPasswordKey=postgres-password
                tls/secret=wildcard2024
                imagePullSecret=regcred2
                ingress/secret=shop-tls-2024
                secretKey=redis-password
                secret=shop-database
                cache/key=orders2024
                routing-key=orders.v2
                partitionKey=customer1
                public-key=MIIBIjANBgkqhkiG9w0
                stripe/publishable/token=pk_live_12345678
                access-key-id=AKIA1234567890
                payment/token=USDT
                token=0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48
                next-page-token=CiAKGjBpNDd2
                theme/button/token=primary-blue-500
                model/eos_token=<|end_of_text|>
                initial_token=-9223372036854775808
                PWD=/home/shop2
                columns/password=user_password
                form/fields/password=j_password
                labels/password=Passwort
                i18n/de/password=Kennwort
                password=Mot de passe
                password=Contraseña
                password=请输入密码
                errors/password=must have 8 characters, as every password
                login/password=Enter at least 8 characters
                api-key=X-API-Key
                header/access-token=Authorization
                api-key=apiKey
                """));
    }

    @Test
    void passesPlaceholdersReferencesAndSwitches() {
        String values = """

                \s\s\s\s
                ${DB_PASSWORD}
                ${DB_PASSWORD:}
                ${a}${b}
                $DB_PASSWORD
                $(cat /run/secrets/db)
                {{ .Values.password }}
                #{vault.password}
                %DB_PASSWORD%
                %env(DB_PASSWORD)%
                @db.password@
                __PASSWORD__
                <your password>
                [redacted]
                ********
                xxxxxxxx
                changeme
                CHANGE_ME
                changeit
                replace-me-in-production
                your-password
                password-goes-here
                TODO
                not-set
                none
                null
                password
                DB_PASSWORD
                false
                required
                disabled
                bcrypt
                scram-sha-256
                90 days
                PT15M
                ^(?=.*\\d).{8,}$
                /run/secrets/db1
                /api/v1/password
                C:\\secrets\\db1
                file:/etc/db1
                classpath:key1.pem
                keys/db1.pem
                vault:secret/data/db1#password
                op://shop/db1/password
                arn:aws:secretsmanager:eu-west-1:123456789012:secret:db
                projects/1/secrets/db/versions/2
                ENC(G6N718UuyPE5bHyWKyuLQSm02auQPUtm)
                ENC[AES256_GCM,data:abc1]
                {cipher}682bc583f4641835
                {bcrypt}$2a$10$dXJ3SW6G7P50lGmMkkmwe
                $2a$10$dXJ3SW6G7P50lGmMkkmwe
                parley-sealed:1:0123456789ab:AAAA
                """;
        assertEquals(
                List.of(),
                select(true, values.lines().map(value -> "db/password=" + value).collect(Collectors.joining("\n"))));
    }

    @Test
    void passesUrlsWithoutAPassword() {
        assertEquals(List.of(), select(true, """
                url=postgres://shop@db:5432/shop
                url=postgres://shop:${DB_PASSWORD}@db/shop
                url=postgres://shop:$PASSWORD@db/shop
                url=postgres://user:password@db/shop
                url=postgres://user:pass@db/shop
                url=postgres://user:<password>@db/shop
                url=mongodb://%s:%s@db
                url=https://shop.example:8443?contact=ann@shop.example
                url=https://shop.example:8443/users/@ann
                url=jdbc:sqlserver://db:1433;user=ann@shop
                url=jdbc:h2:mem:test;USER=sa;PASSWORD=
                url=jdbc:mysql://db/shop?password=${DB_PASSWORD}
                url=https://shop.example/login?password=true
                image=docker://nginx:1.25@sha256:0123456789abcdef
                repository=git@github.com:shop/config.git
                hint=A key begins with -----BEGIN PRIVATE KEY-----
                """));
    }

    @Test
    void judgesEachScalarOfAValueByItsOwnName() {
        JsonNode value = json(
                "{'user':'hunter2','password':'hunter2','api':{'key':'abcdef'},"
                        + "'replicas':[{'password':123456},{'password':null},{'password':true},{'password':{'min':'abc123'}}]}");
        assertEquals(List.of("hunter2", "abcdef", "123456"), PlainPasswords.in(LAYER + "db", value));
        JsonNode replaced = PlainPasswords.replace(LAYER + "db", value, leaf -> StringNode.valueOf(""));
        assertEquals("hunter2", replaced.path("user").asString());
        assertFalse(isRecognized("db", replaced));
    }

    @Test
    void anOrdinaryNameMakesNoTextAPassword() {
        var random = new Random(1);
        List<String> pieces =
                List.of("://", ":", "/", "$", "{", "}", "%", "-", "_", " ", "\n", "a", "Z", "7", "é", "password", "=");
        for (int i = 0; i < 2_000; i++) {
            String text = random.ints(random.nextInt(i % 100 == 0 ? 5_000 : 12), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            assertFalse(isRecognized("db/host", StringNode.valueOf(text)), text);
            assertFalse(isRecognized("db/password", StringNode.valueOf(text + "${REFERENCE}")), text);
        }
    }
}
