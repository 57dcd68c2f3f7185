from django.http import Http404, HttpRequest, JsonResponse
from django.urls import path, re_path
from django.views.decorators.http import require_POST
from spool import SpoolError
from spool.django import client

from shop.tasks import REPORT


@require_POST
def start_report(request: HttpRequest) -> JsonResponse:
    return JsonResponse({"id": client.enqueue_defined(REPORT.task(None)).id}, status=202)


def show_report(request: HttpRequest, task_id: str) -> JsonResponse:
    try:
        task = client.get_task(task_id, str)
    except SpoolError as error:
        if error.code == "task_not_found":
            raise Http404 from error
        raise
    if (task.queue, task.type) != (REPORT.queue, REPORT.type):  # Anybody can guess an id.
        raise Http404
    return JsonResponse({"state": task.state, "progress": task.progress, "result": task.result})


urlpatterns = [path("reports", start_report), re_path(r"^reports/([1-9][0-9]{0,17})$", show_report)]
