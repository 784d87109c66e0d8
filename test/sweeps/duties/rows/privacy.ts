import {setUpPendingDataBreach, setUpPendingDataRequest} from '../../../support/modules/privacy/duties.ts'
import {setUpDataProtectionOffice} from '../../../support/modules/privacy/privacy.ts'
import type {RuleTestCases} from '../row.ts'

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule: 'data-protection/access-in-30-days',
      arrange: async (t) => ({
        ...(await setUpPendingDataRequest(t, 'see')),
        dueOn: '2027-02-03',
        perform: (answeredOn, form) => form.send({answeredOn, state: 'granted', answer: 'ให้สำเนาแล้ว'}),
      }),
    },
    {
      rule: 'data-protection/erasure-or-objection-answered',
      arrange: async (t) => ({
        ...(await setUpPendingDataRequest(t, 'erase')),
        dueOn: '2027-02-03',
        perform: (answeredOn, form) => form.send({answeredOn, state: 'granted', answer: 'ลบแล้ว'}),
      }),
    },
    {
      rule: 'data-protection/breach-in-72-hours',
      step: 'notice',
      arrange: async (t) => ({
        ...(await setUpPendingDataBreach(t, 'notice')),
        dueOn: '2027-01-16',
        perform: (notifiedOn, form) => form.send({notifiedOn, notifiedTime: '0.00', withoutReason: 'yes'}),
      }),
    },
    {
      rule: 'data-protection/breach-in-72-hours',
      step: 'supplement',
      arrange: async (t) => ({
        ...(await setUpPendingDataBreach(t, 'supplement')),
        dueOn: '2027-01-16',
        perform: (lastSentOn, form) => form.send({lastSentOn}),
      }),
    },
    {
      rule: 'data-protection/breach-in-72-hours',
      step: 'telling',
      arrange: async (t) => ({
        ...(await setUpPendingDataBreach(t, 'telling')),
        dueOn: '2027-01-16',
        perform: (toldOn, form) => form.send({toldOn, toldHow: 'หนังสือ', remedy: 'เฝ้าระวังบัญชี'}),
      }),
    },
  ],
  breaches: [],
  enforced: [
    {
      rules: ['data-protection/traffic-log-90-days'],
      async prove(t) {
        const {admin} = await setUpDataProtectionOffice(t)
        const keepFor = (value: string) => admin.post('/settings/traffic.keptDays', {value, reason: 'ปรับระยะเวลา'})
        t.is((await keepFor('89')).status, 422)
        t.is((await keepFor('91')).status, 303)
      },
    },
  ],
}
