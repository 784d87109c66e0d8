// The memorandum in which an official reports a gift.
import {can, type Deps, type Reader, translator} from '#core'
import {buildMemorandumModel, documentCell, numericCell} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentBlock,
  type DocumentBody,
  type DocumentTemplate,
  type EditableDocument,
  loadBodyWithCustomWording,
  loadDocumentSigning,
  pickDocumentSigner,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {formatOfficePosition, formatSignerNameLine, loadOfficeNames} from '#services/signatures'
import {type Day, formatBaht, formatDay, isSameName} from '#thai'
import {giftById, gifts} from './gift.store.ts'
import {giftName, giftPath, giftPolicySubject, giftReportWordingKey, giftSubject, parseGiftItems} from './gift.ts'
import {loadGiftLaw} from './law.ts'
import {loadRulingSigning, rulingMatter} from './ruling-signer.ts'
import {isGiftEditable, listPossibleGiftRulings} from './stage.ts'
import type {GiftTable} from './tables.ts'

const thai = translator('th')
const formatLongThaiDate = (day: Day) => formatDay(day, 'th', 'long')
const joinTexts = (...texts: (string | null | false)[]) => texts.filter(Boolean).join(' ')

function buildDefaultBody(gift: GiftTable) {
  const {reporter, post, agency, receiver, relation, knownOn, giver, giverAddress} = gift
  const table: DocumentBlock = {
    kind: 'table',
    head: [documentCell('ของขวัญที่ได้รับ'), documentCell('ประเภท'), numericCell('มูลค่าโดยประมาณ (บาท)')],
    rows: [
      ...parseGiftItems(gift).map(({what, kind, value}) => [
        documentCell(what),
        documentCell(thai(`gift.kind.${kind}`)),
        numericCell(formatBaht(value)),
      ]),
      [documentCell('รวม'), documentCell(''), numericCell(formatBaht(gift.amount))],
    ],
  }
  return buildBodyFromStandardWording({
    kind: giftReportWordingKey,
    unitId: gift.unitId,
    shipped: `
      ข้าพเจ้า {ผู้รายงาน} {ตำแหน่งและสังกัด} ขอรายงานว่า{ผู้รับของขวัญ} ได้รับของขวัญจาก {ผู้ให้} ({ฐานะของผู้ให้}) {ที่อยู่ผู้ให้} เมื่อวันที่ {วันที่ได้รับ} {วันที่ทราบ} ดังนี้
      {รายการของขวัญ}
      เหตุผลที่รับของขวัญ {เหตุผล}
      จึงเรียนมาเพื่อโปรดพิจารณา`,
    required: {
      ผู้รายงาน: reporter,
      ตำแหน่งและสังกัด: joinTexts(post && `ตำแหน่ง ${post}`, agency && `สังกัด ${agency}`),
      ผู้รับของขวัญ: receiver ? ` ${receiver} ซึ่งมีความสัมพันธ์เป็น${relation}ของข้าพเจ้า` : 'ข้าพเจ้า',
      ผู้ให้: giver,
      ฐานะของผู้ให้: thai(`gift.giverIs.${gift.giverIs}`),
      วันที่ได้รับ: formatLongThaiDate(gift.receivedOn),
      วันที่ทราบ: knownOn ? `ซึ่งข้าพเจ้าทราบเมื่อวันที่ ${formatLongThaiDate(knownOn)}` : '',
      รายการของขวัญ: [table],
      เหตุผล: gift.occasion,
    },
    optional: {ที่อยู่ผู้ให้: giverAddress ? `ที่อยู่ ${giverAddress}` : ''},
  })
}

/**
 * Builds the body of a gift report. The office's default wording applies only to reports made after it was set, and
 * never to reports recorded from paper.
 */
async function giftReportBody(db: Reader, gift: GiftTable): Promise<DocumentBody> {
  const {document, wording} = buildDefaultBody(gift)
  if (gift.accountId === null) return document
  return (await loadBodyWithCustomWording(db, wording, gift.id, {firstEditionId: gift.id})) ?? document
}

export const editableGiftReport: EditableDocument = {
  name: giftReportWordingKey,
  async requireAuthor(_, db, {ability}, id) {
    const gift = await gifts.require(db, ability, id, 'report')
    const {unitId} = gift
    // Any official may reword their own report, but only HR may set the default wording for everyone.
    const isHr = can(ability, 'propose', giftPolicySubject, {unitId})
    return {
      record: {subject: giftSubject, subjectId: id, unitId},
      href: `${giftPath(id)}/print`,
      stage: isGiftEditable(gift) && gift.accountId !== null ? 'draft' : 'frozen',
      checkText: (_text, asDefault) => (asDefault && !isHr ? [{key: 'gift.problem.defaultByHr'}] : []),
    }
  },
  async draft(deps, db, id) {
    const gift = await giftById(db, id)
    const names = [gift.reporter, gift.giver, gift.receiver ?? [], parseGiftItems(gift).map(({what}) => what)].flat()
    const signing = await loadRulingSigning(deps, db, gift)
    return {title: giftName(gift), wording: buildDefaultBody(gift).wording, names, takesUrgency: true, signing}
  },
}

/** Builds the signature block printed under the decision on a gift. */
async function buildRulingSignature(deps: Deps, db: Reader, gift: GiftTable, addressee: string) {
  const {decidedByName: name, decidedOn: day, unitId} = gift
  if (!name || !day) {
    const signing = await loadRulingSigning(deps, db, gift)
    const signer = signing
      ? await pickDocumentSigner(db, {kind: giftReportWordingKey, subjectId: gift.id}, signing)
      : {name: null, lines: [formatSignerNameLine(), addressee]}
    return {deciderSignature: signer.lines}
  }
  const {signers} = await loadDocumentSigning(deps, db, {
    offices: ['governor', 'deputy-governor'],
    unitId,
    matter: rulingMatter,
    day,
  })
  const post = signers.find((signer) => signer.name && isSameName(signer.name, name))?.lines.slice(1) ?? []
  return {deciderSignature: [`(${name})`, ...post, formatLongThaiDate(day)]}
}

/** Builds the print model of a gift report, laid out like the regulation's form, with the ruling below it. */
async function giftSheet(deps: Deps, db: Reader, gift: GiftTable, on?: Day) {
  const names = await loadOfficeNames(deps, db, gift.unitId, on)
  const document = await giftReportBody(db, gift)
  const {reporter, post, agency, ruling, outcome, settledOn} = gift
  const to =
    gift.ofGovernor === 1 ? (gift.sentUpTo ?? thai('gift.aboveGovernor')) : formatOfficePosition('governor', names)
  const title = `รายงานรายละเอียดข้อเท็จจริงเกี่ยวกับการรับของขวัญ${gift.state === 'withdrawn' ? ' (ถอนรายงานแล้ว)' : ''}`
  return {
    ...buildMemorandumModel({
      title,
      day: gift.reportedOn,
      to,
      from: agency ?? names.office,
      document,
      letter: gift.sentUpLetter,
    }),
    back: giftPath(gift.id),
    signature: [`(${reporter})`, ...(post && post !== reporter ? [post] : [])],
    ruling: ruling
      ? joinTexts(thai(`gift.ruling.${ruling}`), gift.rulingWords)
      : listPossibleGiftRulings(gift, await loadGiftLaw(deps, db))
          .map((each) => `(${'\u00a0'.repeat(3)}) ${thai(`gift.ruling.${each}`)}`)
          .join(' '),
    ...(await buildRulingSignature(deps, db, gift, to)),
    outcome:
      outcome &&
      settledOn &&
      joinTexts(thai(`gift.outcome.${outcome}`), `เมื่อวันที่ ${formatLongThaiDate(settledOn)}`, gift.settledWords),
  }
}

const archiveName = 'gift-memorandum'

/**
 * The template of the archived gift report. HR records its signed original, and the reporter edits its wording through
 * `editableGiftReport`.
 */
export const giftMemorandum: DocumentTemplate = {
  name: archiveName,
  view: 'integrity/gift/print',
  draw: async (deps, db, id, on) => ({model: await giftSheet(deps, db, await giftById(db, id), on), named: []}),
  unkept: unarchivedDocumentsQuery(archiveName, 'gift', 'decidedOn'),
  async requireAuthor(_, db, {ability}, id) {
    const {unitId} = await gifts.require(db, ability, id, 'record')
    return {record: {subject: giftSubject, subjectId: id, unitId}, href: `${giftPath(id)}/print`, stage: 'frozen'}
  },
}
