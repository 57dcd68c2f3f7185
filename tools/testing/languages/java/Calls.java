import com.google.gson.Gson;
import java.util.*;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.*;
import org.openapitools.client.model.*;

/** Calls Spool with the client of openapi-generator, and prints what it saw. */
public class Calls {
  static ApiClient connect(String variable) {
    var client = new ApiClient().setBasePath(System.getenv(variable));
    client.setBearerToken(System.getenv("SPOOL_API_KEY"));
    return client;
  }

  static String describe(Object value) {
    var order = (Map<?, ?>) value;
    return ((Double) order.get("id")).longValue() + " " + order.get("price");
  }

  public static void main(String[] arguments) throws Exception {
    var queue = System.getenv("SPOOL_QUEUE");
    var client = connect("SPOOL_URL");
    var tasks = new TaskApi(client);
    var leases = new LeaseApi(client);
    var queues = new QueueApi(client);
    var deadTasks = new DeadTaskApi(client);
    var seen = new HashMap<String, Object>();

    var newTask = new NewTask().payload(Map.of("invoice", 7)).threadId(queue).dedupKey("once");
    var first = tasks.enqueueTask(queue, newTask, null, null, null).getAcceptedTask();
    var repeated = tasks.enqueueTask(queue, newTask, null, null, null).getAcceptedTask();
    seen.put("deduplicated", repeated.getDeduplicated() && repeated.getId().equals(first.getId()));

    var dequeue = new DequeueRequest().workerId("generated");
    var task = leases.dequeue(queue, dequeue, null, null).getTasks().get(0);
    var keepalive = new KeepaliveOne().leaseToken(task.getLeaseToken());
    seen.put("keepalive", leases.keepaliveTask(task.getId(), keepalive, null).getStatus());
    var error = new FailItemError().message("Declined");
    var failure = new FailOne().leaseToken(task.getLeaseToken()).error(error).retryable(false);
    seen.put("failure", leases.failTask(task.getId(), failure, null).getOutcome());

    var restart = new RestartRequest().addIdsItem(task.getId());
    seen.put("restarts", List.of(
        deadTasks.restartDeadTasks(restart, null, null).getResults().get(0).getRestartResult().getStatus(),
        deadTasks.restartDeadTasks(restart, null, null).getResults().get(0).getItemRefusal().getCode()));

    task = leases.dequeue(queue, dequeue, null, null).getTasks().get(0);
    leases.completeTask(task.getId(), new CompleteOne().leaseToken(task.getLeaseToken()).result(task.getPayload()), null);
    seen.put("result", tasks.getTask(task.getId(), null, null, null).getResult());
    seen.put("maxRunMs", queues.getQueue(queue, null, null).getMaxRunMs());
    seen.put("laterState", new TaskApi(connect("SPOOL_LATER_URL")).getTask(task.getId(), null, null, null).getState());
    var finished = tasks.getTask(System.getenv("SPOOL_FINISHED_TASK"), null, null, null);
    seen.put("numbers", List.of(describe(finished.getPayload()), describe(finished.getResult())));

    queues.patchQueue(queue + "-settings", new QueuePatch().maxAttempts(9), null, null, null, null);
    var parts = new QueuePatch()
        .breaker(new QueuePatchBreaker().minAttempts(9))
        .limits(new QueuePatchLimits().maxInProgress(9))
        .push(new QueuePatchPush().concurrency(9));
    queues.patchQueue(queue + "-settings", parts, null, null, null, null);

    System.out.println(new Gson().toJson(seen));
  }
}
