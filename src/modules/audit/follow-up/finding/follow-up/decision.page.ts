// What an auditor reads above the forms that decide on an extension, verify a correction and close a finding.
import type {Deps} from '#core'
import {idsOf} from '#lib'
import {filesForMany} from '#services/files'
import {formatDay} from '#thai'
import {fact, type PageReader} from '#web'
import {answerFiles, isConfirmed} from '../answer/answer.ts'
import {type FindingRow, responsesOf, standingSteps} from './follow-up.store.ts'
import {agencyFiles, auditorFiles} from './follow-up.ts'

type Reader = Pick<PageReader, 'lang' | 't'>

const longDay = (day: string | null | undefined, {lang}: Reader) => (day ? formatDay(day, lang, 'long') : null)

/** Returns the present deadline, and the deadline and reason of the agency's request. */
export async function extensionSummary({db}: Deps, finding: FindingRow, reader: Reader) {
  const {t} = reader
  const request = (await standingSteps(db, finding.id)).findLast(({kind}) => kind === 'extension-asked')
  return {
    facts: [
      fact(t('followUp.summary.dueOn'), longDay(finding.dueOn, reader)),
      fact(t('followUp.summary.requestedDueOn'), longDay(request?.newDueOn, reader)),
    ],
    texts: [{label: t('followUp.summary.reason'), text: request?.words ?? null}],
    files: [],
  }
}

/** Returns the recommendation, the agency's last report and the files that it has sent since the last reopening. */
export async function verificationSummary(deps: Deps, finding: FindingRow, reader: Reader) {
  const {t} = reader
  const steps = await standingSteps(deps.db, finding.id)
  const reopenedAt = steps.findLastIndex(({kind}) => kind === 'reopened')
  const reports = steps.slice(reopenedAt + 1).filter(({kind}) => kind === 'progress')
  const responses = reopenedAt < 0 ? (await responsesOf(deps.db, finding.id)).filter(isConfirmed) : []
  const files = [
    ...(await filesForMany(deps, agencyFiles, idsOf(reports), t)).values(),
    ...(await filesForMany(deps, answerFiles, idsOf(responses), t)).values(),
  ]
  const last = reports.at(-1)
  return {
    facts: [],
    texts: [
      {label: t('finding.field.recommendation'), text: finding.recommendation},
      last
        ? {label: t('followUp.summary.report', {day: last.onDay, percent: last.percent ?? 0}), text: last.words}
        : {label: t('followUp.kind.progress'), text: null},
    ],
    files: files.flat(),
  }
}

/** Returns what the auditor recorded and attached when the correction was verified. */
export async function closureSummary(deps: Deps, finding: FindingRow, {t}: Reader) {
  const step = (await standingSteps(deps.db, finding.id)).findLast(({kind}) => kind === 'verified')
  if (!step) return {facts: [], texts: [], files: []}
  return {
    facts: [],
    texts: [{label: t('followUp.summary.verified', {day: step.onDay, name: step.recordedByName}), text: step.words}],
    files: (await filesForMany(deps, auditorFiles, [step.id], t)).get(step.id) ?? [],
  }
}
