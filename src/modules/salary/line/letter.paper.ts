// The letter that notifies an official of their salary result. Each letter has its own page, to be folded and sealed.

import {type Deps, type Reader, translator, yieldToEventLoop} from '#core'
import {formatOrderNumber, formatPositionName, unitDirectory, withNamesOnDate} from '#modules/personnel'
import {documentCell, numericCell, textBlock} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentBlock,
  type EditableDocument,
  loadBodyWithCustomWording,
  toDocumentView,
} from '#services/documents'
import {type Day, formatDay, fullName} from '#thai'
import {loadGrievanceTimeLimitDays} from '../law.ts'
import {
  buildArrearsParagraphs,
  type IssuedSalaryResult,
  loadIssuedSalaryLookup,
  loadOrderArrears,
} from '../order/issued.ts'
import {toIncreaseAmounts} from '../pool/pool.ts'
import {ordersOfRound, roundById, salaryRoundEntity} from '../round/round.store.ts'
import {isEmployeeRound, roundName, roundPath, salaryRoundDates} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {describeIncreaseCalculation} from './calculation-steps.ts'
import {createSalaryLetterSignatureFinder, loadSalaryLetterSigning, salaryLettersName} from './letter-signer.ts'
import {hasSentLetters, type SalaryLineWithNames} from './line.store.ts'
import {parseSalaryFactsFromPersonnelFile} from './line.ts'

const t = translator('th')

/**
 * Returns the letter's sentence about special pay. Special pay has its own order, so the letter does not promise it
 * until that order is issued.
 */
function specialPayText(line: SalaryLineWithNames, round: SalaryRoundTable, {special}: IssuedSalaryResult): string[] {
  if ((line.specialPay ?? 0) !== (special?.specialPay ?? 0)) return [t('salaryRound.paper.specialWaits')]
  if (!special?.specialPay) return []
  return [
    t('salaryRound.paper.special', {
      number: formatOrderNumber(special.order) ?? '',
      day: salaryRoundDates(round).paidUntil,
    }),
  ]
}

const defaultWording = `
  {คำสั่งที่อ้าง} ลงวันที่ {วันที่ของคำสั่ง} ผลของท่านตั้งแต่วันที่ {วันที่มีผล} เป็นดังนี้
  {ผลการเลื่อน}
  หากเห็นว่าผลนี้ไม่ถูกต้อง ท่านมีสิทธิร้องทุกข์{กำหนดเวลาร้องทุกข์}ได้ที่กลุ่มงานบริหารทรัพยากรบุคคล`

type Result = {
  opening: string
  orderedOn: Day | null
  effectiveOn: Day | null
  steps: ReturnType<typeof describeIncreaseCalculation>
  notes: string[]
  remark: string | null
}

const longDay = (day: Day | null): string => (day ? formatDay(day, 'th', 'long') : '…')

function letterBody(unitId: string, {opening, orderedOn, effectiveOn, steps, notes, remark}: Result, days: unknown) {
  const table: DocumentBlock = {
    kind: 'table',
    head: [documentCell('รายการ'), numericCell('ผล'), documentCell('ที่มา')],
    rows: steps
      .filter(({value}) => value !== null)
      .map(({label, value, note}) => [documentCell(label), numericCell(String(value ?? '')), documentCell(note ?? '')]),
  }
  return buildBodyFromStandardWording({
    kind: 'salary-letter',
    unitId,
    shipped: defaultWording,
    required: {
      คำสั่งที่อ้าง: opening,
      วันที่ของคำสั่ง: longDay(orderedOn),
      วันที่มีผล: longDay(effectiveOn),
      ผลการเลื่อน: [table, ...notes.map(textBlock), ...(remark ? [textBlock(`หมายเหตุ ${remark}`)] : [])],
      กำหนดเวลาร้องทุกข์: days ? `ภายใน ${days} วันนับแต่วันที่ทราบผลนี้ โดยสอบถามวิธี` : ' โดยสอบถามวิธีและกำหนดเวลา',
    },
  })
}

/**
 * Builds warnings for the person who signs the salary letters. There is one for each official whose salary increase no
 * longer matches the current records and must be amended.
 */
export const amendmentWarnings = (lines: readonly SalaryLineWithNames[]) =>
  lines
    .filter(({toAmend}) => toAmend)
    .map((line) => ({key: 'salaryLine.toAmend.named', values: {name: fullName(line)}}))

/**
 * The editable wording of a round's letters. All letters share one wording, so the editor shows placeholders instead of
 * a person's result.
 */
export const editableSalaryLetters: EditableDocument = {
  name: salaryLettersName,
  isNeverArchived: true,
  async requireAuthor(_, db, {ability}, id) {
    const {unitId, orderedOn} = await salaryRoundEntity.require(db, ability, id, 'edit')
    return {
      record: {subject: 'SalaryRound', subjectId: id, unitId},
      href: orderedOn ? `${roundPath(id)}/letters/print` : roundPath(id),
      stage: (await hasSentLetters(db, id)) ? 'frozen' : 'draft',
    }
  },
  async draft(deps, db, id) {
    const round = await roundById(db, id)
    if (!round) return null
    const result = {opening: 'ตามคำสั่ง …', orderedOn: null, effectiveOn: null, steps: [], notes: [], remark: null}
    const {wording} = letterBody(round.unitId, result, '…')
    return {
      title: t('salaryRound.paper.letters', {round: roundName(round, t)}),
      wording,
      names: [],
      takesUrgency: false,
      signing: await loadSalaryLetterSigning(deps, db, round),
    }
  },
}

/** Loads the name and unit on each line's letter. A letter that was sent keeps those of its date. */
async function loadAddressees(db: Reader, lines: readonly SalaryLineWithNames[]) {
  const addressees = new Map<string, {name: string; unit: string}>()
  for (const [sentOn, some] of Map.groupBy(lines, ({letterSentOn}) => letterSentOn)) {
    const units = await unitDirectory(db, sentOn ?? undefined)
    for (const line of sentOn ? await withNamesOnDate(db, some, sentOn, ({officialId}) => officialId) : some)
      addressees.set(line.id, {name: fullName(line), unit: units.get(line.unitId)?.label ?? ''})
  }
  return addressees
}

export async function buildSalaryLetters(deps: Deps, round: SalaryRoundTable, lines: readonly SalaryLineWithNames[]) {
  const {db, clock} = deps
  await yieldToEventLoop()
  const orders = await ordersOfRound(db, round.id)
  const issuedTo = await loadIssuedSalaryLookup(
    db,
    orders,
    lines.map(({officialId}) => officialId),
  )
  const amended = lines.flatMap(({edition, officialId}) => (edition > 1 ? officialId : []))
  const {owed} = await loadOrderArrears(deps, round, amended)
  const addressees = await loadAddressees(db, lines)
  await yieldToEventLoop()
  const results = lines.map((line, at) => {
    const order = orders.find(({id}) => id === line.orderId)
    const issued = issuedTo(line.officialId)
    const amendments = line.edition > 1 ? owed(issued).filter(({isAmendment}) => isAmendment) : []
    // Word the letter as a correction only if the official had an earlier result. An official who was first added to
    // the salary round by an amendment had none.
    const hadResult = issued.ever.some((each) => each.order.kind === 'salary' && each.orderId !== line.orderId)
    return {
      isFirst: at === 0,
      datedOn: line.letterSentOn ?? clock.today(),
      ...addressees.get(line.id)!,
      post: formatPositionName(parseSalaryFactsFromPersonnelFile(line)),
      opening: t(line.edition > 1 && hadResult ? 'salaryRound.paper.amended' : 'salaryRound.paper.ordered', {
        issuer: order?.issuer ?? '',
        number: (order && formatOrderNumber(order)) ?? '',
      }),
      orderedOn: order?.orderedOn ?? null,
      effectiveOn: order?.effectiveOn ?? null,
      steps: describeIncreaseCalculation(line, round, toIncreaseAmounts(line), t),
      notes: [
        ...issued.ever
          .filter((each) => !issued.lines.includes(each))
          .map((each) => t('salaryRound.paper.cancelled', {number: formatOrderNumber(each.order) ?? ''})),
        ...specialPayText(line, round, issued),
        ...amendments.flatMap(buildArrearsParagraphs),
      ],
      signerName: order?.signedByName ?? null,
      signerPost: order?.signedByPost ?? null,
      remark: issued.increase?.remark || line.remark,
    }
  })
  // The time limit for a grievance applies only to civil servants.
  const days = isEmployeeRound(round) ? null : await loadGrievanceTimeLimitDays(deps, db)
  // Salary letters are generated afresh each time instead of being archived. They use the default wording from the time
  // of the round's first order, so that later edits to that wording do not alter them.
  const moment = {firstEditionId: orders.map(({id}) => id).sort()[0]}
  const findSignature = await createSalaryLetterSignatureFinder(deps, round)
  const letters = []
  for (const result of results) {
    await yieldToEventLoop()
    const {document, wording} = letterBody(round.unitId, result, days)
    const body = (await loadBodyWithCustomWording(db, wording, round.id, moment)) ?? document
    letters.push({
      ...result,
      ...(await findSignature(result)),
      date: longDay(result.datedOn).replace('พ.ศ. ', ''),
      document: toDocumentView(body),
    })
  }
  return {
    title: t('salaryRound.paper.letters', {round: roundName(round, t)}),
    crumbs: [],
    pay: isEmployeeRound(round) ? 'ค่าตอบแทน' : 'เงินเดือน',
    letters,
  }
}
