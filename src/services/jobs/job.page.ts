import {type Translate, translator} from '#core'
import {hasClockJumped, type Message, readJson} from '#lib'
import {formatInstant, type Lang} from '#thai'
import {fact} from '#web'
import {formatJobFailure, type JobError} from './cause.ts'
import {getLocalJobProgress} from './heartbeat.ts'
import type {JobResult, JobState} from './job.ts'
import type {JobTable} from './tables.ts'

type JobSummary = Pick<
  JobTable,
  'id' | 'kind' | 'state' | 'accountId' | 'progress' | 'createdAt' | 'runAt' | 'finishedAt'
>
type JobDetails = JobSummary & Pick<JobTable, 'attempts' | 'result' | 'error' | 'said'>

const tones = {waiting: 'neutral', running: 'info', done: 'good', failed: 'attention'} as const

const buildStatusBadge = (state: JobState, t: Translate) => ({
  word: state,
  label: t(`job.state.${state}`),
  tone: tones[state],
})

const read = <T>(json: string | null): T | null => (json === null ? null : readJson<T>(json))

const formatMessage = (message: Message | null | undefined, t: Translate) =>
  message ? t(message.key, message.values) : null

/** Returns a location only if it is a path within this installation, so that links never lead elsewhere. */
const toLocalPath = (location: string | undefined) => (location && /^\/(?!\/)/.test(location) ? location : null)

/** Builds the view model of a job's row in a list. */
export const jobRow = (job: JobSummary, t: Translate) => ({
  id: job.id,
  href: `/jobs/${job.id}`,
  title: t(`job.kind.${job.kind}`),
  state: buildStatusBadge(job.state, t),
  percent: percentOf(job),
  createdAt: job.createdAt,
  /** The time for which a waiting job is planned, if it does not start at once. */
  runsAt: job.state === 'waiting' && job.runAt > job.createdAt ? job.runAt : null,
  finishedAt: job.finishedAt,
})

const percentOf = ({id, state, progress}: JobSummary) =>
  Math.floor((state === 'running' ? (getLocalJobProgress(id)?.thousandths ?? progress) : progress) / 10)

/**
 * Builds a job's page. Users other than the requester see the job's type and status, but not its result or messages.
 */
export function jobPage(job: JobDetails, {mine, oversees}: {mine: boolean; oversees: boolean}, lang: Lang) {
  const t = translator(lang)
  const instantFact = (name: string, at: string) => fact(t(`job.${name}`), formatInstant(at, lang))
  const row = jobRow(job, t)
  const under = job.state === 'waiting' || job.state === 'running'
  const error = read<JobError>(job.error)
  const result = mine ? read<JobResult>(job.result) : null
  return {
    crumbs: [
      {label: t('job.list'), href: '/jobs'},
      {label: row.title, href: null},
    ],
    ...row,
    underWay: under,
    progress: {
      id: 'progress',
      label: row.state.label,
      percent: row.percent,
      note: mine ? formatProgressNote(job, t) : null,
    },
    facts: [
      instantFact('askedAt', job.createdAt),
      ...(row.runsAt ? [instantFact('runsAt', row.runsAt)] : []),
      ...(job.finishedAt ? [instantFact('finishedAt', job.finishedAt)] : []),
    ],
    mine,
    said: formatMessage(result?.said, t),
    location: toLocalPath(result?.location),
    open: formatMessage(result?.open, t) ?? t('job.open'),
    error: mine && !under ? formatMessage(error, t) : null,
    cause: oversees && (!mine || error?.cause) ? formatJobFailure(job, t) : null,
    result,
  }
}

function formatProgressNote(job: JobDetails, t: Translate): string | null {
  if (job.state === 'waiting' && hasClockJumped()) return t('job.waitsForClock')
  const message = getLocalJobProgress(job.id)?.said ?? read<Message>(job.said)
  if (message) return formatMessage(message, t)
  return job.state === 'waiting' && job.attempts > 0 ? t('job.tryingAgain', {count: job.attempts}) : null
}
