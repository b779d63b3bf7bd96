package io.baton.jepsen.spring;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.MessageProperties;
import io.baton.jepsen.server.Artemis;
import io.baton.jepsen.server.Server;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The brokers that the example listens to, and how to send to each. */
enum Broker {
  KAFKA {
    @Override
    void send(Server server, ClassLoader example, List<String> messages) throws Exception {
      Map<String, Object> settings = Map.of("bootstrap.servers", server.address());
      try (var producer =
          new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        List<Future<?>> acknowledgements = new ArrayList<>();
        for (String message : messages) {
          acknowledgements.add(producer.send(new ProducerRecord<>(DESTINATION, message, message)));
        }
        for (Future<?> acknowledgement : acknowledgements) {
          acknowledgement.get();
        }
      }
    }
  },

  RABBITMQ {
    @Override
    void send(Server server, ClassLoader example, List<String> messages) throws Exception {
      var factory = new com.rabbitmq.client.ConnectionFactory();
      factory.setHost(server.machine().address());
      factory.setPort(server.port());
      try (var connection = factory.newConnection()) {
        Channel channel = connection.createChannel();
        channel.queueDeclare(DESTINATION, true, false, false, null);
        channel.confirmSelect();
        for (String message : messages) {
          byte[] body = message.getBytes(StandardCharsets.UTF_8);
          channel.basicPublish("", DESTINATION, MessageProperties.PERSISTENT_TEXT_PLAIN, body);
        }
        channel.waitForConfirmsOrDie(60_000);
      }
    }
  },

  JMS {
    @Override
    void send(Server server, ClassLoader example, List<String> messages) throws Exception {
      Class<?> type =
          example.loadClass("org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory");
      var factory =
          (ConnectionFactory)
              type.getConstructor(String.class).newInstance(((Artemis) server).url());
      try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
        var producer = context.createProducer();
        var destination = context.createQueue(DESTINATION);
        for (String message : messages) {
          producer.send(destination, message);
        }
        context.commit();
      }
    }
  };

  /** The name of the example's topic and queues. */
  static final String DESTINATION = "payments";

  /** Returns when the broker has acknowledged all messages. The loader has the example's jars. */
  abstract void send(Server server, ClassLoader example, List<String> messages) throws Exception;

  /** Returns the example's Spring profile for this broker. */
  String profile() {
    return name().toLowerCase(Locale.ROOT);
  }
}
