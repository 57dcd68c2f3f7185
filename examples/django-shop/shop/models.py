from datetime import date

from django.db import models
from django.utils import timezone


class Order(models.Model):
    customer: models.TextField[str, str] = models.TextField()
    day: models.DateField[date, date] = models.DateField(default=timezone.localdate)
    paid: models.BooleanField[bool, bool] = models.BooleanField(default=False)
