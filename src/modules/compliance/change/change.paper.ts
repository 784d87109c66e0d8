import {translator} from '#core'
import {directoryOn} from '#modules/personnel'
import {type ApprovalKind, heading, labelled, nameFreezer, ownDuty, text} from '#services/approvals'
import {formatDay, formatNumber} from '#thai'
import {paths} from '../addresses.ts'
import {changeEnded, reopenChange} from './change.actions.ts'
import {changeById} from './change.store.ts'
import {summaryOf} from './change.ts'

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
  ended: changeEnded,
  reopen: reopenChange,
}
