package io.baton.operator;

import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.DeleteGroupResponse;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.ReleaseLockRequest;
import io.baton.proto.v1.ReleaseLockResponse;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.UpdateGroupResponse;
import io.baton.proto.v1.WatchGroupResponse;
import java.util.List;
import java.util.function.Predicate;

/**
 * Manages groups, and reads their members, leases and locks. Obtain an instance from {@link
 * Operator#groups}.
 *
 * <pre>{@code
 * operator.groups().create("payments", GroupSpec.newBuilder().setTtlMillis(10_000).build());
 * List<Lease> leases = operator.groups().leases("payments");
 * }</pre>
 *
 * <p>Methods that return a list read all of its pages, so a long list is not a consistent snapshot.
 * The request's page limit sets the page size, and its page token is ignored. Calls block, retry
 * and fail as {@link Operator} describes. A call that names an unknown group fails with {@link
 * ExitCode#NOT_FOUND}, unless it states otherwise.
 *
 * <p>Instances are thread-safe. Do not implement this interface, because later versions will add
 * methods.
 */
public interface GroupAdmin {
  /** Returns all groups, in order of name. */
  default List<Group> list() {
    return list(ListGroupsRequest.getDefaultInstance()).getGroupsList();
  }

  /** Returns all groups in one response, whose revision is that of the last page. */
  ListGroupsResponse list(ListGroupsRequest request);

  /** Returns a group with its spec and its leases. */
  default Group get(String group) {
    return get(GetGroupRequest.newBuilder().setName(group).build()).getGroup();
  }

  /** Returns a group, and the revision at which it was read. */
  GetGroupResponse get(GetGroupRequest request);

  /**
   * Creates a group.
   *
   * @param spec the group's settings; unset fields take their defaults
   * @return the new group
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if the group exists or the
   *     cluster's feature level is too low for a setting, or with {@link ExitCode#USAGE} if the
   *     name or the spec is invalid
   */
  default Group create(String group, GroupSpec spec) {
    return create(CreateGroupRequest.newBuilder().setName(group).setSpec(spec).build()).getGroup();
  }

  /** Creates a group, or only validates the request. See {@link #create(String, GroupSpec)}. */
  CreateGroupResponse create(CreateGroupRequest request);

  /**
   * Changes some settings of a group. To replace whole specs, use {@link Operator#apply}.
   *
   * @param changes the new values; unset fields keep their current values
   * @return the changed group
   * @throws OperatorException with {@link ExitCode#USAGE} if the resulting spec is invalid
   */
  default Group update(String group, GroupSpec changes) {
    return update(UpdateGroupRequest.newBuilder().setName(group).setSpec(changes).build())
        .getGroup();
  }

  /**
   * Changes a group, or only validates the request.
   *
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if {@code if_revision} is set and
   *     is not the revision of the current spec
   */
  UpdateGroupResponse update(UpdateGroupRequest request);

  /**
   * Ends a group's memberships and revokes its leases. This method does not wait: the name can be
   * reused once the group's leases and locks have ended.
   */
  default DeleteGroupResponse delete(String group) {
    return delete(DeleteGroupRequest.newBuilder().setName(group).build());
  }

  /**
   * Deletes a group like {@link #delete(String)}.
   *
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if {@code if_revision} is set and
   *     is not the revision of the current spec
   */
  DeleteGroupResponse delete(DeleteGroupRequest request);

  /**
   * Returns the present and recently departed members, ordered by group and id.
   *
   * @param group the group's name, or an empty string for all groups
   */
  default List<Member> members(String group) {
    return members(ListMembersRequest.newBuilder().setGroup(group).build()).getMembersList();
  }

  /** Returns all requested members in one response. */
  ListMembersResponse members(ListMembersRequest request);

  /**
   * Returns the leases, ordered by group and slot.
   *
   * @param group the group's name, or an empty string for all groups
   */
  default List<Lease> leases(String group) {
    return leases(ListLeasesRequest.newBuilder().setGroup(group).build()).getLeasesList();
  }

  /** Returns all requested leases in one response. */
  ListLeasesResponse leases(ListLeasesRequest request);

  /**
   * Returns all requested lock holders and waiters in one response. See also {@link
   * Operator#locks}.
   */
  ListLocksResponse locks(ListLocksRequest request);

  /**
   * Takes a lock from its holders, and ends its minimum hold time. The lock is not granted again
   * until the holders' deadlines have passed. This method does not wait for that.
   *
   * @throws OperatorException with {@link ExitCode#NOT_FOUND} if the lock has no claims
   */
  default ReleaseLockResponse releaseLock(String group, String name) {
    return releaseLock(ReleaseLockRequest.newBuilder().setGroup(group).setName(name).build());
  }

  /** Releases a lock like {@link #releaseLock(String, String)}. */
  ReleaseLockResponse releaseLock(ReleaseLockRequest request);

  /**
   * Delivers a snapshot of a group and then its changes, on the calling thread. If a coordinator
   * fails, the watch resumes on another one, with a new snapshot if necessary. The group does not
   * have to exist yet. This method blocks until the listener returns false.
   *
   * @param listener receives each message, and returns false to end the watch; a view is complete
   *     only after a message whose {@code more} is false
   * @throws OperatorException with {@link ExitCode#INTERRUPTED} if the thread is interrupted or the
   *     client is closed, or with {@link ExitCode#UNREACHABLE} if no coordinator serves the watch
   */
  void watch(String group, Predicate<WatchGroupResponse> listener);
}
