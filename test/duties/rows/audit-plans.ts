import {checkAll} from '#modules/compliance'
import {auditOffice} from '../../support/audit/audit-office.ts'
import {approvedOnPaper, scan} from '../../support/audit/audit-paper.ts'
import {approval, idIn, item, planned, read, send} from '../../support/audit/audit-plans.ts'
import {asHead, startedOnPaper, treasury} from '../../support/audit/duties.ts'
import {meeting} from '../../support/audit/programmes.ts'
import type {Rows} from '../row.ts'

export const rows: Rows = {
  deadlines: [
    {
      rule: 'comptroller-general/annual-plan-approved-in-september',
      secondDueOn: '2028-09-30',
      async arrange(t) {
        const office = await auditOffice(t)
        const head = asHead(t, office)
        const auditors = [office.auditor.caller.actor.officialId ?? '']
        return {
          ...head,
          dueOn: '2027-09-30',
          async perform(doneOn, form) {
            const {location: plan} = await form.send()
            await send(t, office.chief, `${plan}/items`, item({agency: office.id(treasury), auditors}))
            await head.form(`${plan}/from-paper`).send({...approvedOnPaper, doneOn}, [scan])
          },
        }
      },
    },
    {
      rule: 'comptroller-general/annual-report-made',
      secondDueOn: '2028-12-29',
      async arrange(t) {
        const head = asHead(t, await auditOffice(t))
        await checkAll(head.deps)
        return {
          ...head,
          dueOn: '2027-12-29',
          async perform(doneOn, form) {
            const draft = await form.send()
            const noted = await head
              .form('/audit/annual-reports/from-paper')
              .send({...approvedOnPaper, year: '2570', doneOn}, [scan])
            t.is(noted.location, draft.location)
          },
        }
      },
    },
    {
      rule: 'comptroller-general/annual-plan-from-risk-assessment',
      async arrange(t) {
        const office = await planned(t)
        const {chief, governor, plan} = office
        await send(t, chief, '/audit/risk/reopening/2571')
        await send(t, chief, `${plan}/items`, item(office))
        return {
          ...asHead(t, office),
          dueOn: '2027-09-30',
          async perform(assessedOn, form) {
            await form.send({assessedOn})
            await send(t, governor, `${await office.propose()}/signature`, approval)
          },
        }
      },
    },
    {
      rule: 'comptroller-general/annual-plan-carried-out',
      async arrange(t) {
        const office = await startedOnPaper(t)
        const {chief, engagement} = office
        const head = asHead(t, office)
        await send(t, chief, `${engagement}/meetings`, meeting({kind: 'opening', heldOn: '9/11/2569'}))
        for (const {id} of (await read(chief, `${engagement}/programme`)).items)
          await head.form(`${engagement}/programme/procedures/${id}/not-done`).send({reason: 'ไม่มีรายการ'})
        return {...head, dueOn: '2027-09-30', perform: (onDay, form) => form.send({onDay})}
      },
    },
  ],
  breaches: [
    {
      rule: 'internal-auditors/high-risk-units-planned-or-explained',
      async arrange(t) {
        const office = await planned(t)
        await send(t, office.chief, `${office.plan}/items`, item(office, {auditableId: idIn(office.road)}))
        return {...asHead(t, office), resolve: (form) => form.send({reason: 'สตง. ตรวจในปีนี้'})}
      },
    },
    {
      rule: 'comptroller-general/annual-plan-follows-long-term-plan',
      async arrange(t) {
        const office = await planned(t)
        const {chief, governor, agency} = office
        const longTerm = await send(t, chief, '/audit/long-term-plans', {
          fromYear: '2571',
          toYear: '2574',
          strategy: 'ตรวจทุกหน่วย',
        })
        await send(t, chief, `${longTerm}/items`, {what: 'ถนน', agencyId: agency, kind: 'compliance', years: ['2571']})
        const request = await send(t, chief, `${longTerm}/proposal`, {route: 'governor'})
        await send(t, governor, `${request}/signature`, approval)
        return {...asHead(t, office), resolve: (form) => form.send({longTermPlanId: idIn(longTerm)})}
      },
    },
    {
      rule: 'comptroller-general/annual-plan-approved-by-authority',
      async arrange(t) {
        const office = await planned(t)
        const head = asHead(t, office)
        const approve = async () => send(t, office.governor, `${await office.propose()}/signature`, approval)
        await head
          .form(`${office.plan}/foundation`)
          .send({earlierOn: '14/1/2570', earlierBy: 'other', earlierLetter: 'ท 1'})
        await send(t, office.chief, `${office.plan}/items`, item(office))
        await approve()
        return {...head, resolve: (form) => form.send({reason: 'เสนอผู้มีอำนาจ'}).then(approve)}
      },
    },
  ],
  enforced: [
    {
      rules: ['comptroller-general/annual-plan-approved-by-authority'],
      async prove(t) {
        const office = await planned(t)
        await send(t, office.chief, `${office.plan}/items`, item(office))
        const signature = `${await office.propose()}/signature`
        t.is((await office.chief.client.post(signature, approval)).status, 403)
        await send(t, office.governor, signature, approval)
      },
    },
  ],
}
