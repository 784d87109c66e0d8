import {type Deps, type Reader, translator} from '#core'
import {notFound, readJson} from '#lib'
import {headingBlock, textBlock} from '#services/approvals'
import {
  type DocumentAuthorAccess,
  type DocumentAuthorGuard,
  type DocumentTemplate,
  findSignedOriginal,
  listDocumentEditions,
  loadDocumentEdition,
  parseArchivedLetterNumber,
} from '#services/documents'
import {bangkokDateTime, bangkokDay, formatDay} from '#thai'
import {buildPrivacyLetter, privacyDocumentView} from '../paper.ts'
import {breachById, breaches} from './breach.store.ts'
import {type BreachTable, breachPath, breachSubject} from './breach.ts'

const pendingDetailsText = 'อยู่ระหว่างตรวจสอบ และจะแจ้งเพิ่มเติมโดยเร็ว'

const opening = 'ด้วยจังหวัดได้ทราบเหตุการละเมิดข้อมูลส่วนบุคคล เรื่อง {เรื่อง} เมื่อวันที่ {วันเวลาที่ทราบเหตุ} จึงขอแจ้งรายละเอียด ดังนี้'

const supplementOpening =
  'ตามที่จังหวัดได้แจ้งเหตุการละเมิดข้อมูลส่วนบุคคล เรื่อง {เรื่อง} เมื่อวันที่ {วันเวลาที่แจ้งครั้งแรก} นั้น บัดนี้ขอแจ้งข้อมูลเพิ่มเติม โดยมีรายละเอียดทั้งหมดดังนี้'

const dayAndTime = (instant: string) =>
  `${formatDay(bangkokDay(instant), 'th', 'long')} เวลา ${bangkokDateTime(instant).slice(11).replace(':', '.')} น.`

const numbered = (parts: Record<string, string | null>) =>
  Object.entries(parts).flatMap(([name, typed], at) => [
    headingBlock(`${at + 1}. ${translator('th')(`dataBreach.field.${name}`)}`),
    textBlock(typed ?? pendingDetailsText),
  ])

function natureOf({kinds, nature, persons}: BreachTable): string {
  const named = readJson(kinds).map((kind) => translator('th')(`dataBreach.kinds.${kind}`))
  const many = persons === null ? pendingDetailsText : `ประมาณ ${persons.toLocaleString('en')} คน`
  return `${nature ?? pendingDetailsText}\nประเภทของการละเมิด: ${named.join(' ')}\nเจ้าของข้อมูลที่เกี่ยวข้อง: ${many}`
}

/** The URLs of a data breach's printable letters, relative to the breach's `/papers` path. */
export const breachPrintPages = {notice: 'notice', supplement: 'notice?draft=supplement', telling: 'telling'}

const authorOf =
  (
    name: keyof typeof breachPrintPages,
    stageOf: (row: BreachTable) => DocumentAuthorAccess['stage'],
  ): DocumentAuthorGuard =>
  async (_, db, {ability}, id) => {
    const row = await breaches.require(db, ability, id, 'edit')
    if (row.destroyedOn) throw notFound()
    const record = {subject: breachSubject, subjectId: id, unitId: row.unitId}
    return {
      record,
      href: `${breachPath(id)}/papers/${breachPrintPages[name]}`,
      signatureForm: `${breachPath(id)}/${name}`,
      stage: stageOf(row),
    }
  }

/**
 * The reason ('further information') stored with an archived follow-up letter to a data breach notice. It distinguishes
 * follow-up letters from the original notice.
 */
export const breachSupplementArchiveReason = 'แจ้งข้อมูลเพิ่มเติม'

/** Reads the first notice's number and date from the archive, because a breach stores only its latest number. */
async function firstNoticeReference(db: Reader, id: string): Promise<string | null> {
  const notice = (await listDocumentEditions(db, 'breach-notice', id)).findLast(
    ({reason}) => reason !== breachSupplementArchiveReason,
  )
  if (!notice) return null
  const original = await findSignedOriginal(db, notice.id)
  const {model} = await loadDocumentEdition(db, 'breach-notice', id, notice.edition)
  const number = original?.letter ?? parseArchivedLetterNumber(model).letter
  return number ? `ที่ ${number} ลงวันที่ ${formatDay(original?.signedOn ?? notice.issuedOn, 'th', 'long')}` : null
}

/**
 * Renders the breach notice to the regulator. If `supplements` is the time at which the first notice was sent, renders
 * a supplement that refers to it.
 */
async function drawNotice(deps: Deps, db: Reader, row: BreachTable, supplements: string | null) {
  const {id, unitId, contact, effects, measures, lateReason} = row
  const name = supplements ? 'breach-supplement' : 'breach-notice'
  const letter = {
    name,
    subjectId: id,
    title: `แจ้งเหตุการละเมิดข้อมูลส่วนบุคคล${supplements ? ' (เพิ่มเติม)' : ''}`,
    on: row.lastSentOn ?? deps.clock.today(),
    to: 'เลขาธิการคณะกรรมการคุ้มครองข้อมูลส่วนบุคคล',
    letter: row.letter,
    refers: supplements && (await firstNoticeReference(db, id)),
    back: breachPath(id),
  }
  return buildPrivacyLetter(deps, db, letter, {
    kind: name,
    unitId,
    shipped: `${supplements ? supplementOpening : opening}\n{รายละเอียด}\nจึงเรียนมาเพื่อโปรดทราบ`,
    required: {
      [supplements ? 'วันเวลาที่แจ้งครั้งแรก' : 'วันเวลาที่ทราบเหตุ']: dayAndTime(supplements ?? row.knownAt),
      รายละเอียด: numbered({nature: natureOf(row), contact, effects, measures, ...(lateReason && {lateReason})}),
    },
    optional: {เรื่อง: row.title},
  })
}

export const breachNoticeTemplate: DocumentTemplate = {
  name: 'breach-notice',
  view: privacyDocumentView,
  async draw(deps, db, id) {
    const row = await breachById(db, id)
    return row ? drawNotice(deps, db, row, null) : null
  },
  requireAuthor: authorOf('notice', ({notifiedAt}) => (notifiedAt ? 'frozen' : 'draft')),
  unkept: async () => [],
}

/**
 * The template for drafting a supplement, a follow-up letter that adds information to a data breach notice. It is used
 * only for drafts: a sent supplement is archived with `sentBreachSupplementTemplate`.
 */
export const breachSupplementDraftTemplate: DocumentTemplate = {
  name: 'breach-supplement',
  view: privacyDocumentView,
  async draw(deps, db, id) {
    const row = await breachById(db, id)
    return row?.notifiedAt ? drawNotice(deps, db, {...row, letter: null, lastSentOn: null}, row.notifiedAt) : null
  },
  requireAuthor: authorOf('supplement', () => 'draft'),
  unkept: async () => [],
}

/**
 * The template that archives a follow-up letter to a data breach notice once the letter is sent. The letter has the
 * same wording as its draft, and is stored as a new version of the original notice.
 */
export const sentBreachSupplementTemplate: DocumentTemplate = {
  ...breachNoticeTemplate,
  async draw(deps, db, id) {
    const row = await breachById(db, id)
    return row ? {...(await drawNotice(deps, db, row, row.notifiedAt)), wording: undefined} : null
  },
}

export const dataSubjectNotificationTemplate: DocumentTemplate = {
  name: 'breach-telling',
  view: privacyDocumentView,
  async draw(deps, db, id) {
    const row = await breachById(db, id)
    if (!row?.toldOn) return null
    const {nature, effects, measures, remedy, contact} = row
    const letter = {
      name: 'breach-telling',
      subjectId: id,
      title: 'แจ้งเหตุการละเมิดข้อมูลส่วนบุคคลและแนวทางการเยียวยา',
      on: row.toldOn,
      to: 'เจ้าของข้อมูลส่วนบุคคล',
      letter: null,
      back: breachPath(id),
    }
    return buildPrivacyLetter(deps, db, letter, {
      kind: letter.name,
      unitId: row.unitId,
      shipped: `${opening}\n{รายละเอียด}\nจึงเรียนมาเพื่อทราบ`,
      required: {รายละเอียด: numbered({nature, effects, measures, remedy, contact})},
      optional: {เรื่อง: row.title, วันเวลาที่ทราบเหตุ: dayAndTime(row.knownAt)},
    })
  },
  requireAuthor: authorOf('telling', ({toldOn}) => (toldOn ? 'unsigned' : 'frozen')),
  unkept: async () => [],
}
