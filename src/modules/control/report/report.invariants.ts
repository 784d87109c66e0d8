import {defineInvariant} from '#core'
import type {Day} from '#thai'
import {reportSubject} from '../control.ts'

/** A report is sent between its signature and today. */
export const reportDateOrder = defineInvariant({
  name: 'control.report',
  record: reportSubject,
  table: 'controlReport',
  correctedBy: 'edit',
  check: ({signedOn, sentOn}: {signedOn: Day | null; sentOn?: Day | null}, today) =>
    sentOn && signedOn && (sentOn < signedOn || sentOn > today)
      ? [{field: ['sentOn', 'doneOn'], message: {key: 'control.problem.sentOn', values: {day: signedOn}}}]
      : [],
})
