package dev.regente.sim.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class StatisticsTest {
    private static Sample sample(double... numbers) {
        Sample sample = new Sample();
        DoubleStream.of(numbers).forEach(sample::add);
        return sample;
    }

    @Test
    void meanIntervalEqualsThatOfTheTextbook() {
        // Student's interval of 1..5: t(4, 0.975) = 2.776445
        ConfidenceInterval mean = sample(1, 2, 3, 4, 5).meanWithConfidenceInterval();
        assertThat(mean.estimate()).isEqualTo(3);
        assertThat(mean.halfWidth()).isCloseTo(2.776445 * Math.sqrt(2.5 / 5), within(1e-6));
        assertThat(mean).hasToString("3.00 [1.04, 4.96]");
        assertThat(sample(7).meanWithConfidenceInterval()).hasToString("7");
        assertThat(sample(0.1 + 0.2, 0.3).meanWithConfidenceInterval()).hasToString("0.3");
        assertThatIllegalArgumentException().isThrownBy(() -> sample(Double.NaN));
    }

    @Test
    void quantilesAreValuesOfTheSample() {
        Sample sample = new Sample();
        for (int i = 100; i >= 1; i--) {
            sample.add(i);
        }
        assertThat(sample.quantile(0.5)).isEqualTo(50);
        assertThat(sample.median()).isEqualTo(50.5);
        assertThat(sample(3, 1, 2).median()).isEqualTo(2);
        assertThat(sample().median()).isNaN();
        assertThat(sample.quantile(0.99)).isEqualTo(99);
        assertThat(sample.min()).isEqualTo(1);
        assertThat(sample.max()).isEqualTo(100);
    }

    @Test
    void wilsonIntervalEqualsKnownValues() {
        ConfidenceInterval none = new Proportion(0, 20).confidenceInterval();
        assertThat(none.low()).isZero();
        assertThat(none.high()).isCloseTo(0.1611, within(1e-4));
        ConfidenceInterval some = new Proportion(8, 10).confidenceInterval();
        assertThat(some.low()).isCloseTo(0.4902, within(1e-4));
        assertThat(some.high()).isCloseTo(0.9433, within(1e-4));
        assertThatIllegalArgumentException().isThrownBy(() -> new Proportion(3, 2));
    }

    /** About five of a hundred intervals at 95 % miss the true mean. */
    @Test
    void intervalsContainTheTrueMeanAsOftenAsStated() {
        SplittableRandom random = new SplittableRandom(1);
        int means = 0;
        for (int round = 0; round < 200; round++) {
            Sample sample = new Sample();
            for (int i = 0; i < 40; i++) {
                sample.add(random.nextDouble());
            }
            means += sample.meanWithConfidenceInterval().contains(0.5) ? 1 : 0;
        }
        assertThat(means).isBetween(180, 198);
    }

    @Test
    void tablesAreWrittenAsCsvJsonAndMarkdown() {
        ResultTable table = new ResultTable("name", "value").addRow("a,b", 1.5).addRow("c|d", null);
        assertThat(table.toCsv()).isEqualTo("name,value\n\"a,b\",1.5\nc|d,\n");
        assertThat(table.toJsonLines())
                .isEqualTo("{\"name\":\"a,b\",\"value\":1.5}\n{\"name\":\"c|d\",\"value\":null}\n");
        assertThat(table.toMarkdown()).isEqualTo("| name | value |\n|---|---|\n| a,b | 1.5 |\n| c\\|d |  |\n");
        assertThatIllegalArgumentException().isThrownBy(() -> table.addRow("one"));
        assertThat(table.withColumn("regente", null)).isSameAs(table);
        assertThat(table.withColumn("regente", "0.3.0").toCsv())
                .isEqualTo("name,value,regente\n\"a,b\",1.5,0.3.0\nc|d,,0.3.0\n");
    }

    @Test
    void textInCsvIsNoFormulaAndNumbersStayNumbers() {
        assertThat(ResultTable.formatCsvLine(
                        List.of("=1+1", "+A1", "-2+3", "@x", " =1", "=A(1,2)", -1.5, "-3", "-1e-3", "a=b")))
                .isEqualTo("'=1+1,'+A1,'-2+3,'@x,' =1,\"'=A(1,2)\",-1.5,-3,-1e-3,a=b\n");
    }
}
