package io.baton.agent.internal.grpc;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.proto.v1.ErrorDetail;

/**
 * Converts a coordinator's error to the problem that the agent reports. The problem's code depends
 * only on the error's code and field.
 */
final class ProblemCodec {
  private ProblemCodec() {}

  /** Converts the error that has closed a stream or rejected a claim. */
  static AgentProblem of(ErrorDetail error) {
    return problem(code(error), error);
  }

  /** Converts the rejection of a join, and adds the remedy. */
  static AgentProblem ofJoin(String group, ErrorDetail error) {
    ProblemCode code = joinCode(error);
    AgentProblem problem = problem(code, error);
    return switch (code) {
      case GROUP_NOT_FOUND ->
          problem.withMessage(
              error.getMessage()
                  + "; check the name, or create it with: baton group create "
                  + group);
      case MEMBER_ID_IN_USE ->
          problem.withMessage(
              error.getMessage()
                  + ". Give each instance its own member id. If the other process has just died,"
                  + " this resolves itself after the group's TTL");
      default -> problem;
    };
  }

  private static AgentProblem problem(ProblemCode code, ErrorDetail error) {
    return new AgentProblem(code, "", error.getField(), InboundCodec.describe(error));
  }

  private static ProblemCode joinCode(ErrorDetail error) {
    String field = error.getField();
    return switch (error.getCode()) {
      case ERROR_CODE_NOT_FOUND ->
          field.endsWith("group") ? ProblemCode.GROUP_NOT_FOUND : code(error);
      case ERROR_CODE_ALREADY_EXISTS ->
          field.endsWith("member") ? ProblemCode.MEMBER_ID_IN_USE : code(error);
      // The only precondition of a new group's setting is its feature level.
      case ERROR_CODE_PRECONDITION ->
          field.startsWith("join.create_group") ? ProblemCode.UNSUPPORTED : code(error);
      default -> code(error);
    };
  }

  private static ProblemCode code(ErrorDetail error) {
    return switch (error.getCode()) {
      case ERROR_CODE_UNAUTHENTICATED -> ProblemCode.UNAUTHENTICATED;
      case ERROR_CODE_DENIED -> ProblemCode.DENIED;
      case ERROR_CODE_WRONG_CLUSTER -> ProblemCode.WRONG_CLUSTER;
      case ERROR_CODE_INVALID -> ProblemCode.INVALID;
      case ERROR_CODE_PRECONDITION -> ProblemCode.PRECONDITION;
      // The rate limit starts afresh every second, so it is an overload and not a quota.
      case ERROR_CODE_LIMIT ->
          error.getField().equals("limits.rate") ? ProblemCode.UNAVAILABLE : ProblemCode.LIMIT;
      default -> ProblemCode.UNAVAILABLE;
    };
  }
}
