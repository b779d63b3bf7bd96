package io.baton.files.internal.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import org.junit.jupiter.api.Test;

class FitnessTest {

  @Test
  void aMemberIsFitIfItsLastConditionIsClearedWhileItIsJudged() {
    // A concurrent map's view behaves like this while another thread removes its last entry.
    Collection<Condition> emptying =
        new AbstractCollection<>() {
          @Override
          public int size() {
            return 1;
          }

          @Override
          public Iterator<Condition> iterator() {
            return Collections.emptyIterator();
          }
        };

    assertThat(Fitness.of(emptying)).isEqualTo(Fitness.FIT);
  }
}
