import {translator} from '#core'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {
  type ApprovalKind,
  assessDutyWaiverConflictOfInterest,
  buildLabelledDocumentBlocks,
  codedFact,
  createSubmittedNameLookup,
  documentCell,
  requestDocumentName,
  textBlock,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {formatDay, formatNumber} from '#thai'
import {compliancePaths} from '../addresses.ts'
import {formatResultKey} from '../follow-up/follow-up.ts'
import {applyRuleChangeDecision, proposeRuleChange, reopenRuleChange} from './change.actions.ts'
import {ruleChangeById, ruleChanges} from './change.store.ts'
import {type BreachRemovedByChange, parseChangeSummary, parseRemovedBreaches, ruleChangeApprovalKey} from './change.ts'
import {calculateCurrentImpact} from './impact.actions.ts'

function removedBlocks(removed: BreachRemovedByChange[], keeper: string): DocumentBlock[] {
  if (removed.length === 0) return []
  const outcome = (missed: boolean) =>
    translator('th')(missed ? 'statement.column.missed' : 'statement.column.breached')
  const rows = removed.flatMap(({name, missed}) =>
    name ? [[name.label, name.unit, outcome(missed)].map(documentCell)] : [],
  )
  const table: DocumentBlock = {kind: 'table', head: ['เรื่อง', 'หน่วยงาน', 'ผลการตรวจเดิม'].map(documentCell), rows}
  const unnamed = `ในจำนวนนี้ไม่แสดงชื่อ ${formatNumber(removed.length - rows.length)} รายการ เพราะเป็นเรื่องลับ`
  return [
    textBlock(`หากอนุมัติ รายการที่ไม่เป็นไปตามเกณฑ์หรือแนวปฏิบัติจะพ้นจากการนับ ${formatNumber(removed.length)} รายการ`),
    textBlock(`เกณฑ์นี้อยู่ในความรับผิดชอบของ${translator('th')(`role.${keeper}`)}`),
    ...(rows.length > 0 ? [table] : []),
    ...(rows.length < removed.length ? [textBlock(unnamed)] : []),
  ]
}

const defaultRequestBody = `
  ขอเสนอ{ประเภทการเปลี่ยนแปลง}ที่ใช้ตรวจการปฏิบัติงานของจังหวัด เรื่อง {ชื่อเกณฑ์} ดังนี้
  {รายละเอียดการเปลี่ยนแปลง}
  {เหตุผล}
  # ผลกระทบ
  เมื่อทดลองตรวจ ณ วันที่ {วันที่ทดลองตรวจ} มีรายการที่ผลหรือวันครบกำหนดเปลี่ยนไป {จำนวนรายการที่เปลี่ยน} รายการ เฉพาะที่ผู้เสนอมีสิทธิทราบ โดยไม่นับสำนวนร้องเรียนและวินัย ของขวัญ และผลประโยชน์ทับซ้อน
  {รายการที่พ้นจากการนับ}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ`

export const ruleChangeApproval: ApprovalKind = {
  label: 'ruleChange.one',
  subject: 'RuleChange',
  routes: [
    {id: 'governor', label: 'role.governor', steps: [{office: 'governor', kind: 'decision'}]},
    {id: 'head-of-office', label: 'role.head-of-office', steps: [{office: 'head-of-office', kind: 'decision'}]},
  ],
  href: compliancePaths.change,
  stake: assessDutyWaiverConflictOfInterest,
  async requireAuthor(_deps, db, {ability}, id) {
    const {unitId, state} = await ruleChanges.require(db, ability, id, 'edit')
    const record = {subject: 'RuleChange', subjectId: id, unitId}
    return {record, href: compliancePaths.change(id), stage: state === 'draft' ? 'draft' : 'frozen'}
  },
  async draw(db, id, frozen) {
    const change = await ruleChangeById(db, id)
    if (!change?.impactOn) return null
    const {unitId, impactOn, impactCount} = change
    const {title, lines} = parseChangeSummary(change, 'th')
    const kind = translator('th')(`ruleChange.kind.${change.kind}`)
    const names = createSubmittedNameLookup(frozen)
    // A draft shows no figures, because the impact is recalculated on submission.
    const isDraft = change.state === 'draft'
    const body = buildBodyFromStandardWording({
      kind: requestDocumentName(ruleChangeApprovalKey),
      unitId,
      shipped: defaultRequestBody,
      required: {
        ประเภทการเปลี่ยนแปลง: kind,
        ชื่อเกณฑ์: title,
        รายละเอียดการเปลี่ยนแปลง: lines.map(textBlock),
        เหตุผล: buildLabelledDocumentBlocks('เหตุผล', change.reason),
        วันที่ทดลองตรวจ: formatDay(impactOn, 'th', 'long'),
        จำนวนรายการที่เปลี่ยน: isDraft ? '(คำนวณเมื่อเสนอ)' : formatNumber(impactCount ?? 0),
        รายการที่พ้นจากการนับ: isDraft ? [] : removedBlocks(parseRemovedBreaches(change), change.keeper),
      },
    })
    const unitName = names.say(unitId, (await loadUnitDirectoryOnDate(db)).get(unitId)?.name ?? '')
    return {
      unitId,
      unitName,
      title: `ขออนุมัติ${kind} ${title}`.slice(0, 250),
      amount: null,
      ...body,
      facts: {
        ประเภทการเปลี่ยนแปลง: codedFact(change.kind, kind),
        จำนวนรายการที่เปลี่ยน: formatNumber(impactCount ?? 0),
        รายละเอียดการเปลี่ยนแปลง: lines.join('\n'),
        เหตุผล: change.reason,
        รายการที่พ้นจากการนับ: parseRemovedBreaches(change).length,
      },
      names: names.usedNames,
    }
  },
  // The request for a rule change lists the breaches that the change would remove. Warn the approver if that list is no
  // longer accurate. The warning gives only counts, because which records may be named depends on the submitter's
  // permissions.
  async drifted(deps, db, {subjectId}) {
    const change = await ruleChangeById(db, subjectId)
    if (!change) return []
    const inPaper = new Set(parseRemovedBreaches(change).map(({key}) => key))
    const now = new Set(
      (await calculateCurrentImpact({...deps, db: db as typeof deps.db}, change)).removed.map(formatResultKey),
    )
    const values = {more: now.difference(inPaper).size, fewer: inPaper.difference(now).size}
    return values.more + values.fewer > 0 ? [{key: 'ruleChange.problem.otherBreaches', values}] : []
  },
  earliestDay: async (db, id) => (await ruleChangeById(db, id))?.impactOn,
  propose: proposeRuleChange,
  ended: applyRuleChangeDecision,
  reopen: reopenRuleChange,
}
