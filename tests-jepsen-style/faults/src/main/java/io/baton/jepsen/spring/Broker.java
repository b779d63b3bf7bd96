package io.baton.jepsen.spring;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.MessageProperties;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import javax.naming.Context;
import javax.naming.InitialContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The brokers that {@code scripts/with-servers} has started, and how to send to each. */
enum Broker {
  KAFKA("KAFKA_BOOTSTRAP_SERVERS", "spring.kafka.bootstrap-servers") {
    @Override
    void create(String topic) throws Exception {
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", address()))) {
        admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1))).all().get();
      }
    }

    @Override
    void send(String topic, List<String> messages) throws Exception {
      Map<String, Object> settings = Map.of("bootstrap.servers", address());
      try (var producer =
          new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        List<Future<?>> acknowledgements = new ArrayList<>();
        for (String message : messages) {
          acknowledgements.add(producer.send(new ProducerRecord<>(topic, message, message)));
        }
        for (Future<?> acknowledgement : acknowledgements) {
          acknowledgement.get();
        }
      }
    }
  },

  RABBITMQ("RABBITMQ_PORT", "spring.rabbitmq.port") {
    @Override
    void send(String queue, List<String> messages) throws Exception {
      var factory = new com.rabbitmq.client.ConnectionFactory();
      factory.setHost("127.0.0.1");
      factory.setPort(Integer.parseInt(address()));
      try (var connection = factory.newConnection()) {
        Channel channel = connection.createChannel();
        channel.queueDeclare(queue, true, false, false, null);
        channel.confirmSelect();
        for (String message : messages) {
          byte[] body = message.getBytes(StandardCharsets.UTF_8);
          channel.basicPublish("", queue, MessageProperties.PERSISTENT_TEXT_PLAIN, body);
        }
        channel.waitForConfirmsOrDie(60_000);
      }
    }
  },

  JMS("ARTEMIS_URL", "spring.artemis.broker-url") {
    @Override
    @SuppressWarnings("BanJNDI") // Artemis answers the lookup from these properties alone.
    void send(String queue, List<String> messages) throws Exception {
      Properties settings = new Properties();
      settings.put(
          Context.INITIAL_CONTEXT_FACTORY,
          "org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory");
      settings.put("connectionFactory.trial", address());
      var factory = (ConnectionFactory) new InitialContext(settings).lookup("trial");
      try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
        var producer = context.createProducer();
        var destination = context.createQueue(queue);
        for (String message : messages) {
          producer.send(destination, message);
        }
        context.commit();
      }
    }
  };

  private final String variable;
  private final String springProperty;

  Broker(String variable, String springProperty) {
    this.variable = variable;
    this.springProperty = springProperty;
  }

  /** Creates the destination, unless the first send does. */
  void create(String destination) throws Exception {}

  /** Returns when the broker has acknowledged all messages. */
  abstract void send(String destination, List<String> messages) throws Exception;

  /** Returns the example's Spring profile for this broker. */
  String profile() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the argument that passes this broker's address to the example. */
  String argument() {
    return "--" + springProperty + "=" + address();
  }

  String address() {
    return SpringTrialSettings.variable(variable);
  }
}
