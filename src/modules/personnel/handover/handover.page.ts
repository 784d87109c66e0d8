// The page and the paper say the same sentence of each thing.
import {type Deps, type Translate, translator} from '#core'
import type {Message} from '#lib'
import {cell, type DocumentBlock, heading, letterheadOf, memo, officeNames, postOf, text} from '#services/approvals'
import {addDays} from '#thai'
import {callout, type FormModel, rowField} from '#web'
import {officeOver} from '../leave/approver.ts'
import {holdingOn} from '../official/moment/moment.store.ts'
import {type HandoverView, mayArrange, type Row, readsLabel} from './handover.read.ts'
import {handoverPath, type Succession} from './handover.ts'

const sections = ['passed', 'agreed', 'proposed', 'open', 'stays', 'gone'] as const

function sectionOf(state: Row['state'], isAhead: boolean): (typeof sections)[number] {
  if (state === 'failed') return 'open'
  if (state === 'new') return 'stays'
  return state === 'passed' && isAhead ? 'agreed' : state
}

function linesOf({handover, person, rows, done}: HandoverView, t: Translate) {
  function statusOf(state: Row['state'], entry: Succession | undefined) {
    const section = sectionOf(state, !!entry && entry.fromDay > handover.today)
    const plan = section === 'passed' || section === 'agreed' || section === 'proposed' ? entry : undefined
    const values = plan && {name: plan.successorName ?? '', day: plan.fromDay, by: plan.recordedByName}
    return {
      section,
      status: t(`succession.section.${section}`),
      successor: plan?.successorName ?? null,
      detail: values ? t(values.name ? 'succession.detail.to' : 'succession.detail.end', values) : null,
    }
  }
  function problemOf(entry: Succession, mayPass: boolean): string {
    if (handover.hasLostCause(entry)) return t('succession.problem.dayChanged')
    const {key, values} = JSON.parse(String(entry.problem)) as Message
    // the reason may tell of the successor's private ties
    return mayPass ? t('succession.problem.failedFor', {reason: t(key, values)}) : t('succession.problem.failed')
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
    label: readsLabel(entry, person) ? entry.label : null,
    ...statusOf(entry.state === 'passed' ? 'passed' : 'gone', entry),
  }))
  return {open, over}
}

const isUndone = ({done, handover}: HandoverView) =>
  done.some((entry) => entry.state === 'passed' && handover.hasLostCause(entry))

export function handoverPage(view: HandoverView, {fields}: FormModel, t: Translate) {
  const {officialId} = view.handover.from
  const {open, over} = linesOf(view, t)
  const rows = open.map((line) => {
    const way = fields[rowField('way', line.key)]
    const to = line.isElsewhere ? undefined : fields[rowField('to', line.key)]
    return {...line, way: way ? {...way, optional: false} : null, to: to ?? null}
  })
  return {
    groups: [...Map.groupBy(rows, ({kind}) => kind)].map(([title, rows]) => ({title, rows})),
    done: over,
    hasChoices: rows.some(({way}) => way),
    undone: isUndone(view) ? callout('attention', null, t('succession.undone')) : null,
    print: view.seesWhole ? `${handoverPath(officialId)}/print` : null,
    history: mayArrange(view.handover, view.person) ? `/trail?subject=Succession&id=${officialId}` : null,
  }
}

type Line = ReturnType<typeof linesOf>['over'][number]

/** Things that the reader may not read are counted by their kind. */
const tableOf = (lines: readonly Line[]): DocumentBlock => ({
  kind: 'table',
  head: ['ประเภทงาน', 'รายการ', 'ผู้รับมอบ'].map(cell),
  rows: [...Map.groupBy(lines, ({kind, label, detail}, at) => (label ? at : `${kind} ${detail}`)).values()].map(
    (same) => [same[0]?.kind ?? '', same[0]?.label ?? `${same.length} รายการ`, same[0]?.detail ?? '-'].map(cell),
  ),
})

/** บันทึกส่งมอบงาน as things stand today, from the office that he leaves. `view` must have been read in Thai. */
export async function handoverPaper(deps: Deps, view: HandoverView) {
  const {from, today, departure, units} = view.handover
  const {open, over} = linesOf(view, translator('th'))
  const lines: Line[] = [...over, ...open.filter(({isSecret}) => !isSecret)]
  const leftOn = departure?.day ?? view.done.at(-1)?.departsOn
  const lastDay = leftOn && leftOn <= today ? addDays(leftOn, -1) : today
  const posting = (await holdingOn(deps.db, 'officialPosting', [from.officialId], lastDay)).get(from.officialId)
  const unitId = String(posting?.unitId ?? from.unitId)
  const office = units.get(units.get(unitId)?.officeId ?? '')
  const names = await officeNames(deps, deps.db, office?.id ?? unitId)
  const post = String(posting?.positionTitle ?? '')
  const head = office && units.get(unitId)?.kind !== 'audit-unit' ? postOf(officeOver(office), names) : null
  const blocks = sections.flatMap((section) => {
    const own = lines.filter((line) => line.section === section)
    return own[0] ? [heading(own[0].status), tableOf(own)] : []
  })
  if (lines.length === 0) blocks.push(text('ไม่มีรายการ'))
  if (view.done.some(({kind}) => kind === 'role'))
    blocks.push(text('บทบาทในระบบที่ต้องมีผู้ยืนยันอีกคนหนึ่ง มีผลเมื่อได้รับการยืนยันแล้ว'))
  if (isUndone(view)) blocks.push(text('การย้ายหรือการพ้นจากตำแหน่งอันเป็นเหตุแห่งการส่งมอบ ถูกยกเลิกหรือเปลี่ยนวันในภายหลัง'))
  const opening = `งานในความรับผิดชอบของ ${from.name}${post && ` ตำแหน่ง${post}`} เท่าที่บันทึกไว้ในระบบ โดยไม่รวมเรื่องลับ (ถ้ามี) มีสถานะการส่งมอบ ณ วันที่ของบันทึกนี้ ดังนี้`
  return {
    ...memo({
      title: `บันทึกส่งมอบงานของ ${from.name}`,
      day: today,
      // heads and auditors write to the governor
      to: head && !(post && head.startsWith(post)) ? head : postOf('governor', names),
      from: await letterheadOf(deps, deps.db, unitId),
      document: {opening, blocks, closing: 'จึงเรียนมาเพื่อโปรดทราบ'},
    }),
    back: handoverPath(from.officialId),
    giver: from.name,
    receivers: [...new Set(lines.flatMap(({section, successor}) => (section === 'proposed' ? [] : (successor ?? []))))],
  }
}
