// What an auditor reads above the forms that decide on an extension, verify a correction and close a finding.
import type {Deps} from '#core'
import {pluckIds} from '#lib'
import {listFileViewsByRecord} from '#services/files'
import {formatDay} from '#thai'
import {fact, type PageViewerContext} from '#web'
import {isResponseConfirmed, responseFilesSubject} from '../answer/answer.ts'
import {type FollowUpFindingRow, listEffectiveFollowUps, listFindingResponses} from './follow-up.store.ts'
import {progressReportFilesSubject, verificationFilesSubject} from './follow-up.ts'

type Reader = Pick<PageViewerContext, 'lang' | 't'>

const longDay = (day: string | null | undefined, {lang}: Reader) => (day ? formatDay(day, lang, 'long') : null)

/** Returns the present deadline, and the deadline and reason of the agency's request. */
export async function loadExtensionRequestSummary({db}: Deps, finding: FollowUpFindingRow, reader: Reader) {
  const {t} = reader
  const request = (await listEffectiveFollowUps(db, finding.id)).findLast(({kind}) => kind === 'extension-asked')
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
export async function loadFindingVerificationSummary(deps: Deps, finding: FollowUpFindingRow, reader: Reader) {
  const {t} = reader
  const steps = await listEffectiveFollowUps(deps.db, finding.id)
  const reopenedAt = steps.findLastIndex(({kind}) => kind === 'reopened')
  const reports = steps.slice(reopenedAt + 1).filter(({kind}) => kind === 'progress')
  const responses = reopenedAt < 0 ? (await listFindingResponses(deps.db, finding.id)).filter(isResponseConfirmed) : []
  const files = [
    ...(await listFileViewsByRecord(deps, progressReportFilesSubject, pluckIds(reports), t)).values(),
    ...(await listFileViewsByRecord(deps, responseFilesSubject, pluckIds(responses), t)).values(),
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
export async function loadFindingClosureSummary(deps: Deps, finding: FollowUpFindingRow, {t}: Reader) {
  const step = (await listEffectiveFollowUps(deps.db, finding.id)).findLast(({kind}) => kind === 'verified')
  if (!step) return {facts: [], texts: [], files: []}
  return {
    facts: [],
    texts: [{label: t('followUp.summary.verified', {day: step.onDay, name: step.recordedByName}), text: step.words}],
    files: (await listFileViewsByRecord(deps, verificationFilesSubject, [step.id], t)).get(step.id) ?? [],
  }
}
