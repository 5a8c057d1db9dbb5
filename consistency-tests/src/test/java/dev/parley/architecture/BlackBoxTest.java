package dev.parley.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The suite judges the product from outside, so nothing of the product may even be on its class path. */
class BlackBoxTest {
    @Test
    void nothingOfTheProductIsOnTheClassPath() {
        JavaClasses ours = new ClassFileImporter().importPackages("dev.parley");
        Set<String> packages = ours.stream()
                .map(type -> type.getPackageName().split("\\.")[2])
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(Set.of("architecture", "consistency"), packages);
    }
}
