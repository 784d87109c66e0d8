import {type Deps, type Tx, translator} from '#core'
import {conflict, invalidField, newId} from '#lib'
import {lockProvince} from '#modules/personnel'
import {archiveSignedDocument, clearPrintout, type SignedOriginalScanInput} from '#services/documents'
import {addDays, type Day} from '#thai'
import {allocateOutgoingLetterNumber} from '../letter-number.ts'
import {findOpeningBalanceMismatch} from './opening-balance.ts'
import {centreReportTitle} from './report.page.ts'
import {centreReportDraftId, countProvinceMatters, defineReportTemplate, reportDocumentKinds} from './report.paper.ts'
import {findPeriodWithoutCentreRecords} from './report.store.ts'
import type {CentreReportPeriod} from './report.ts'
import {findPaperCentreReport, findSentCentreReport, paperCentreReportWriter, sentReports} from './reporting.store.ts'
import {
  hashMatterCounts,
  hasReportPeriodEnded,
  parseSentReportMatterCounts,
  reportPeriodKey,
  sentReportSubject,
} from './sent-report.ts'

async function lockPeriod(tx: Tx, unitId: string, period: CentreReportPeriod): Promise<void> {
  tx.require('edit', sentReportSubject, {unitId})
  if (!hasReportPeriodEnded(period, tx.today)) throw conflict('centreReport.problem.notEnded')
  await lockProvince(tx.db, unitId)
}

/**
 * The input for recording that a report was sent. `seen` is a fingerprint of the figures that the user saw on the form.
 * `version` is 0 if the report has not been sent before.
 */
type SendReportInput = {
  seen: string | null
  version: number
  reason: string | null
  openingDifference: string | null
} & SignedReportInput

/**
 * The details of a report that was signed before being recorded. Blank document numbers are taken from the register.
 */
type SignedReportInput = SignedOriginalScanInput & {
  sentOn?: Day | null
  memoNumber?: string | null
  letterNumber?: string | null
}

/**
 * Records a period's report as sent: numbers the memorandum and the letter, and archives them with the table.
 * @throws Refusal forbidden, conflict, invalid
 */
export async function sendCentreReport(
  tx: Tx,
  deps: Deps,
  unitId: string,
  period: CentreReportPeriod,
  input: SendReportInput,
) {
  await lockPeriod(tx, unitId, period)
  if ((await findPeriodWithoutCentreRecords(tx.db, period, tx.today))?.isWhole)
    throw conflict('centreReport.problem.unrecorded')
  const earlier = await findSentCentreReport(tx.db, tx.ability, period)
  if ((earlier?.version ?? 0) !== input.version) throw conflict('centreReport.problem.sentMeanwhile')
  const counts = await countProvinceMatters(tx.db, unitId, period, tx.today)
  if (input.seen !== hashMatterCounts(counts)) throw conflict('centreReport.problem.changed')
  const difference = await findOpeningBalanceMismatch(tx.db, unitId, {period, counts}, earlier)
  const openingDifference =
    difference && JSON.stringify({...difference, explanation: input.openingDifference ?? difference.explanation})
  const hasSameCounts = earlier && hashMatterCounts(parseSentReportMatterCounts(earlier)) === hashMatterCounts(counts)
  if (hasSameCounts && earlier.openingDifference === openingDifference) throw conflict('centreReport.problem.same')
  if (earlier && !input.reason) throw invalidField('reason', 'form.required')

  const sentOn = input.sentOn ?? tx.today
  const earliest = earlier?.sentOn ?? addDays(period.until, 1)
  if (input.sentOn && sentOn < earliest) throw invalidField('sentOn', 'counter.notBefore', {day: earliest})
  if (sentOn > tx.today) throw invalidField('sentOn', 'counter.notAfter', {day: tx.today})

  const id = earlier?.id ?? newId()
  const holder = {subject: sentReportSubject, subjectId: id, label: centreReportTitle(period, 'th', translator('th'))}
  const row = {
    unitId,
    period: reportPeriodKey(period),
    counts: JSON.stringify(counts),
    openingDifference,
    sentOn,
    firstSentOn: earlier ? earlier.firstSentOn : sentOn,
    memoNumber: input.memoNumber ?? (await allocateOutgoingLetterNumber(tx, deps, unitId, holder)),
    letterNumber: input.letterNumber ?? (await allocateOutgoingLetterNumber(tx, deps, unitId, holder)),
    reason: earlier ? input.reason : null,
  }
  if (earlier) await sentReports.put(tx, earlier, row, 'corrected')
  else sentReports.tell(tx, {id, unitId}, 'sent', (await sentReports.insert(tx, row, id)).payload)
  const issued = {
    subjectId: id,
    record: {subject: sentReportSubject, subjectId: id, unitId},
    on: sentOn,
    reason: row.reason,
  }
  for (const kind of reportDocumentKinds) {
    const template = defineReportTemplate(kind, earlier)
    const draft = {kind: template.name, subjectId: centreReportDraftId(period)}
    await archiveSignedDocument(tx, deps, template, {...issued, draft}, kind === 'letter' ? input : {})
  }
}

type PaperReportInput = {
  sentOn: Day
  letterNumber: string
  closingBalance: number | null
  remove: boolean | null
  version: number
}

/** Records, corrects or removes the entry for a monthly report that was sent outside Mukda. */
export async function recordPaperReport(
  tx: Tx,
  unitId: string,
  period: CentreReportPeriod,
  {remove, version, ...sent}: PaperReportInput,
) {
  await lockPeriod(tx, unitId, period)
  const earlier = await findPaperCentreReport(tx.db, tx.ability, period)
  if ((earlier?.version ?? 0) !== version) throw conflict('centreReport.problem.sentMeanwhile')
  if (!remove)
    await paperCentreReportWriter.put(tx, earlier, {...sent, unitId, period: reportPeriodKey(period)}, 'recorded')
  else if (earlier) await paperCentreReportWriter.remove(tx, earlier)
  if (remove) return
  // The printed drafts of this period are no longer out for signature.
  for (const kind of reportDocumentKinds)
    await clearPrintout(
      tx.db,
      {kind: defineReportTemplate(kind).name, subjectId: centreReportDraftId(period)},
      'printedHash',
    )
}
