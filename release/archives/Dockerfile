# The image of every command: docker build -t regente:0.16.0-SNAPSHOT release/archives, after mvn -DskipTests package.
FROM eclipse-temurin:25-jre
RUN useradd --system --uid 10001 --create-home regente \
    && install -d -o regente -m 700 /var/lib/regente
ADD target/regente-0.16.0-SNAPSHOT.tar.gz /opt/
RUN mv /opt/regente-* /opt/regente
USER regente
# Makes the class data archives that halve each later start.
RUN REGENTE_WAIT=1 /opt/regente/bin/regente server --help
WORKDIR /var/lib/regente
# The launcher becomes the Java program, which then has process 1 and ends on SIGTERM.
ENTRYPOINT ["/opt/regente/bin/regente"]
