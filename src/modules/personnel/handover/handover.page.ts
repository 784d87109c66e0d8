// View models of the handover page and the printed handover memorandum, which describe each responsibility in the same
// wording.

import {type Deps, type Translate, translator} from '#core'
import {type Message, readJson} from '#lib'
import {buildMemorandumModel, documentCell, headingBlock, loadLetterhead, textBlock} from '#services/approvals'
import {type DocumentBlock, loadBodyWithCustomWording} from '#services/documents'
import {readUnitStatus, type TransferNotInEffectReason} from '#services/handover'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {addDays, type Day, formatDay} from '#thai'
import {callout, type FormModel, rowField} from '#web'
import {getUnitHeadApproverPosition} from '../leave/approver.ts'
import {loadDatedRowsInForce} from '../official/moment/moment.store.ts'
import {formatOrderNumber} from '../order/order.ts'
import {canArrangeHandover, canReadHandoverItemLabel, type HandoverRow, type HandoverView} from './handover.read.ts'
import {findDepartureOrder} from './handover.store.ts'
import {handoverPath, type ResponsibilityTransferRow} from './handover.ts'
import {buildHandoverMemoBody} from './handover.wording.ts'

const sections = ['passed', 'agreed', 'waiting', 'proposed', 'refused', 'revoked', 'open', 'stays', 'gone'] as const

function sectionOf(state: HandoverRow['state'], isAhead: boolean): (typeof sections)[number] {
  if (state === 'failed') return 'open'
  if (state === 'new') return 'stays'
  return state === 'passed' && isAhead ? 'agreed' : state
}

function buildLines({handover, person, rows, done}: HandoverView, t: Translate) {
  function statusOf(
    state: HandoverRow['state'],
    entry: ResponsibilityTransferRow | undefined,
    setback?: TransferNotInEffectReason,
  ) {
    const section = sectionOf(state, !!entry && entry.fromDay > handover.today)
    const plan = section === 'passed' || section === 'agreed' || section === 'proposed' ? entry : undefined
    const values = plan && {name: plan.successorName ?? '', day: plan.fromDay, by: plan.recordedByName}
    return {
      section: setback ?? section,
      status: t(`succession.section.${setback ?? section}`),
      successor: plan?.successorName ?? null,
      detail: values ? t(values.name ? 'succession.detail.to' : 'succession.detail.end', values) : null,
    }
  }
  function problemOf(entry: ResponsibilityTransferRow, mayPass: boolean): string {
    if (handover.hasLostCause(entry)) return t('succession.problem.dayChanged')
    // The reason may reveal the successor's private interests, so only users who may make the transfer see it.
    if (!mayPass) return t('succession.problem.failed')
    if (!entry.problem) return t('succession.problem.failedLongAgo')
    const {key, values} = readJson<Message>(entry.problem)
    return t('succession.problem.failedFor', {reason: t(key, values)})
  }
  const open = rows.map(({key, kind, item, entry, state, mayPass}) => ({
    key,
    kind: t(kind.label),
    ...(mayPass || item.mayRead(person.ability) ? {label: item.label, href: item.href} : {label: null, href: null}),
    ...statusOf(state, entry),
    problem: entry && state === 'failed' ? problemOf(entry, mayPass) : null,
    isSecret: item.secret ?? false,
    isElsewhere: !kind.pass,
    mayPass,
  }))
  const over = done.map((entry) => ({
    kind: t(handover.kinds.get(entry.kind)?.label ?? 'succession.one'),
    label: canReadHandoverItemLabel(entry, person) ? entry.label : null,
    ...statusOf(entry.state === 'passed' ? 'passed' : 'gone', entry, entry.setback),
  }))
  return {open, over}
}

const hasOutdatedTransfers = ({seesWhole, handover}: HandoverView) =>
  seesWhole && handover.undone.some(({entry}) => !entry.secret)

/**
 * Prefixes each error in the form's summary with its responsibility, because the fields of all rows have the same
 * labels.
 */
function withItemsNamed(form: FormModel, rows: readonly {key: string; kind: string; label: string | null}[]) {
  function withItem(error: FormModel['errors'][number]) {
    const row = rows.find(({key}) => error.href?.endsWith(key))
    return row ? {...error, text: `${row.label ?? row.kind} · ${error.text}`} : error
  }
  return {...form, summary: form.summary && {...form.summary, items: form.summary.items.map(withItem)}}
}

export function handoverPage(view: HandoverView, form: FormModel, t: Translate) {
  const {fields} = form
  const backOn = view.handover.departure?.until
  const {officialId} = view.handover.from
  const {open, over} = buildLines(view, t)
  const rows = open.map((line) => {
    const way = fields[rowField('way', line.key)]
    const to = line.isElsewhere ? undefined : fields[rowField('to', line.key)]
    return {...line, way: way ? {...way, optional: false} : null, to: to ?? null}
  })
  return {
    form: withItemsNamed(form, open),
    returns: backOn && rows.length > 0 ? callout('attention', null, t('succession.returns', {day: backOn})) : null,
    groups: [...Map.groupBy(rows, ({kind}) => kind)].map(([title, rows]) => ({title, rows})),
    done: over,
    hasChoices: rows.some(({way}) => way),
    undone: hasOutdatedTransfers(view) ? callout('attention', null, t('succession.undone')) : null,
    settle: view.undone.length > 0 ? `${handoverPath(officialId)}/return` : null,
    print: view.seesWhole ? `${handoverPath(officialId)}/print` : null,
    history: canArrangeHandover(view.handover, view.person) ? `/trail?subject=Succession&id=${officialId}` : null,
  }
}

export function handBackPage({undone, person}: HandoverView, form: FormModel, t: Translate) {
  const rows = undone.map(({entry, kind, item}) => ({
    key: entry.itemKey,
    kind: t(kind.label),
    label: item?.label ?? (canReadHandoverItemLabel(entry, person) ? entry.label : null),
    detail: t(entry.successorName ? 'succession.detail.to' : 'succession.detail.end', {
      name: entry.successorName ?? '',
      day: entry.fromDay,
      by: entry.recordedByName,
    }),
    outcome: form.fields[rowField('outcome', entry.itemKey)],
  }))
  return {rows, form: withItemsNamed(form, rows)}
}

type Line = ReturnType<typeof buildLines>['over'][number]

/**
 * Builds one table of responsibilities for each successor and date. Items that the user may not read are only counted
 * by type.
 */
const buildSuccessorTables = (lines: readonly Line[]) =>
  [...Map.groupBy(lines, ({detail}) => detail)].flatMap(([detail, own]): DocumentBlock[] => [
    ...(detail ? [textBlock(own[0]?.successor ? `ผู้รับมอบ ${detail}` : detail)] : []),
    {
      kind: 'table',
      head: ['ประเภทงาน', 'รายการ'].map(documentCell),
      rows: [...Map.groupBy(own, ({kind, label}, at) => (label ? at : kind)).values()].map((same) =>
        [same[0]?.kind ?? '', same[0]?.label ?? `${same.length} รายการ`].map(documentCell),
      ),
    },
  ])

/**
 * Formats the orders that the memorandum cites: the order under which the official leaves, and any orders entered in
 * the form.
 */
async function formatCitedOrders({db}: Deps, {handover, rows, done}: HandoverView, leftOn: Day | null | undefined) {
  const order = leftOn ? await findDepartureOrder(db, handover.from.officialId, leftOn) : null
  const entries = [...done, ...rows.map(({entry}) => entry)].filter(
    (entry) => entry && !entry.secret && !handover.hasLostCause(entry),
  )
  const number = order && formatOrderNumber(order)
  const typed = new Set(entries.flatMap((entry) => entry?.orderNumber ?? []).filter((each) => each !== number))
  const dated = order?.orderedOn ? ` ลงวันที่ ${formatDay(order.orderedOn, 'th', 'long')}` : ''
  const own = order ? [`คำสั่ง${order.issuer} ที่ ${number}${dated}`] : []
  return [...own, ...[...typed].map((each) => `คำสั่งที่ ${each}`)].join(' และ')
}

async function readLastPosting(deps: Deps, view: HandoverView) {
  const {from, today, departure} = view.handover
  const leftOn = departure?.day ?? view.done.at(-1)?.departsOn
  const lastDay = leftOn && leftOn <= today ? addDays(leftOn, -1) : today
  const posting = (await loadDatedRowsInForce(deps.db, 'officialPosting', [from.officialId], lastDay)).get(
    from.officialId,
  )
  const unitId = String(posting?.unitId ?? from.unitId)
  return {leftOn, posting, unitId}
}

/**
 * Loads a status summary of the ongoing duties of the unit that the official is leaving. Returns an empty list unless
 * the user may see the whole handover.
 */
export async function readFormerUnitStatus(deps: Deps, view: HandoverView, t: Translate) {
  if (!view.seesWhole) return []
  const {unitId} = await readLastPosting(deps, view)
  return readUnitStatus(deps, deps.db, {unitId, day: view.handover.today, t})
}

/**
 * Builds the handover memorandum (บันทึกส่งมอบงาน) as of today, on the letterhead of the office that the official
 * leaves. `view` must have been loaded in Thai.
 */
export async function buildHandoverMemo(deps: Deps, view: HandoverView) {
  const {from, today, units} = view.handover
  const {open, over} = buildLines(view, translator('th'))
  const lines: Line[] = [...over, ...open.filter(({isSecret}) => !isSecret)]
  const {leftOn, posting, unitId} = await readLastPosting(deps, view)
  const office = units.get(units.get(unitId)?.officeId ?? '')
  const names = await loadOfficeNames(deps, deps.db, office?.id ?? unitId)
  const post = String(posting?.positionTitle ?? '')
  const head =
    office && units.get(unitId)?.kind !== 'audit-unit'
      ? formatOfficePosition(getUnitHeadApproverPosition(office), names)
      : null
  const blocks = sections.flatMap((section) => {
    const own = lines.filter((line) => line.section === section)
    return own[0] ? [headingBlock(own[0].status), ...buildSuccessorTables(own)] : []
  })
  if (lines.length === 0) blocks.push(textBlock('ไม่มีรายการ'))
  if (view.rows.some(({kindName, state}) => kindName === 'role' && state === 'agreed'))
    blocks.push(textBlock('บทบาทในระบบที่ต้องมีผู้ยืนยันอีกคนหนึ่ง มีผลเมื่อได้รับการยืนยันแล้ว'))
  if (hasOutdatedTransfers(view))
    blocks.push(textBlock('การย้ายหรือการพ้นจากตำแหน่งอันเป็นเหตุแห่งการส่งมอบ ถูกยกเลิกหรือเปลี่ยนวันในภายหลัง'))
  for (const status of await readFormerUnitStatus(deps, view, translator('th')))
    blocks.push(headingBlock(status.title), textBlock(status.text))
  const orders = await formatCitedOrders(deps, view, leftOn)
  const signing = lines.filter(({section}) => ['passed', 'agreed', 'waiting'].includes(section))
  const {document, wording} = buildHandoverMemoBody(from, {orders, post, blocks})
  return {
    ...buildMemorandumModel({
      title: `บันทึกส่งมอบงานของ ${from.name}`,
      day: today,
      // Address the memorandum to the head of the official's office. If the official is that head, or is an auditor,
      // address it to the governor.
      to: head && !(post && head.startsWith(post)) ? head : formatOfficePosition('governor', names),
      from: await loadLetterhead(deps, deps.db, unitId),
      document: (await loadBodyWithCustomWording(deps.db, wording, from.officialId)) ?? document,
    }),
    back: handoverPath(from.officialId),
    giver: from.name,
    receivers: [...new Set(signing.flatMap(({successor}) => successor ?? []))],
  }
}
