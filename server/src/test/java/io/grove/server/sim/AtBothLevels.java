package io.grove.server.sim;

import io.grove.command.FeatureLevel;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a test class at the feature level of release 0.3.0 and at the current one. Its constructor gets the level. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedClass(name = "level {0}")
@ValueSource(ints = {FeatureLevel.BASELINE, FeatureLevel.KNOWN})
@interface AtBothLevels {}
