"""Plays the scenarios of the chart on a real cluster, through kubectl and helm."""
