import {translator} from '#core'
import {directoryOn} from '#modules/personnel'
import {
  type ApprovalKind,
  cell,
  type DocumentBlock,
  heading,
  labelled,
  nameFreezer,
  ownDuty,
  text,
} from '#services/approvals'
import {formatDay, formatNumber} from '#thai'
import {paths} from '../addresses.ts'
import {keyText} from '../follow-up/follow-up.ts'
import {changeEnded, proposeChange, reopenChange} from './change.actions.ts'
import {changeById} from './change.store.ts'
import {type Removed, removedBy, summaryOf} from './change.ts'
import {impactNow} from './impact.actions.ts'

function removedBlocks(removed: Removed[], keeper: string): DocumentBlock[] {
  if (removed.length === 0) return []
  const outcome = (missed: boolean) =>
    translator('th')(missed ? 'statement.column.missed' : 'statement.column.breached')
  const rows = removed.flatMap(({name, missed}) => (name ? [[name.label, name.unit, outcome(missed)].map(cell)] : []))
  const table: DocumentBlock = {kind: 'table', head: ['เรื่อง', 'หน่วยงาน', 'ผลการตรวจเดิม'].map(cell), rows}
  const unnamed = `ในจำนวนนี้ไม่แสดงชื่อ ${formatNumber(removed.length - rows.length)} รายการ เพราะเป็นเรื่องลับ`
  return [
    text(`หากอนุมัติ รายการที่ไม่เป็นไปตามเกณฑ์หรือแนวปฏิบัติจะพ้นจากการนับ ${formatNumber(removed.length)} รายการ`),
    text(`เกณฑ์นี้อยู่ในความรับผิดชอบของ${translator('th')(`role.${keeper}`)}`),
    ...(rows.length > 0 ? [table] : []),
    ...(rows.length < removed.length ? [text(unnamed)] : []),
  ]
}

export const changeApproval: ApprovalKind = {
  label: 'ruleChange.one',
  subject: 'RuleChange',
  routes: [
    {id: 'governor', label: 'role.governor', steps: [{office: 'governor', kind: 'decision'}]},
    {id: 'head-of-office', label: 'role.head-of-office', steps: [{office: 'head-of-office', kind: 'decision'}]},
  ],
  href: paths.change,
  stake: ownDuty,
  async draw(db, id, frozen) {
    const change = await changeById(db, id)
    if (!change?.impactOn) return null
    const {unitId, impactOn, impactCount} = change
    const {title, lines} = summaryOf(change, 'th')
    const kind = translator('th')(`ruleChange.kind.${change.kind}`)
    const names = nameFreezer(frozen)
    const document = {
      opening: `ขอเสนอ${kind}ที่ใช้ตรวจการปฏิบัติงานของจังหวัด เรื่อง ${title} ดังนี้`,
      blocks: [
        ...lines.map(text),
        ...labelled('เหตุผล', change.reason),
        heading('ผลกระทบ'),
        text(
          `เมื่อทดลองตรวจ ณ วันที่ ${formatDay(impactOn, 'th', 'long')} มีรายการที่ผลหรือวันครบกำหนดเปลี่ยนไป ${formatNumber(impactCount ?? 0)} รายการ เฉพาะที่ผู้เสนอมีสิทธิทราบ โดยไม่นับสำนวนร้องเรียนและวินัย ของขวัญ และผลประโยชน์ทับซ้อน`,
        ),
        ...removedBlocks(removedBy(change), change.keeper),
      ],
      closing: 'จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ',
    }
    const unitName = names.say(unitId, (await directoryOn(db)).get(unitId)?.name ?? '')
    return {
      unitId,
      unitName,
      title: `ขออนุมัติ${kind} ${title}`.slice(0, 250),
      amount: null,
      document,
      names: names.usedNames,
    }
  },
  // only numbers, since who may be named in the paper depends on its proposer
  async drifted(deps, db, {subjectId}) {
    const change = await changeById(db, subjectId)
    if (!change) return []
    const inPaper = new Set(removedBy(change).map(({key}) => key))
    const now = new Set((await impactNow({...deps, db: db as typeof deps.db}, change)).removed.map(keyText))
    const values = {more: now.difference(inPaper).size, fewer: inPaper.difference(now).size}
    return values.more + values.fewer > 0 ? [{key: 'ruleChange.problem.otherBreaches', values}] : []
  },
  propose: proposeChange,
  ended: changeEnded,
  reopen: reopenChange,
}
