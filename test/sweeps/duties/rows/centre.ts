import {consumerNotices} from '#modules/damrongtham/consumer/consumer.ts'
import {
  setUpConsumerDispute,
  setUpPermitApplication,
  setUpSentReferralLetter,
  setUpTriagedPetition,
} from '../../../support/modules/damrongtham/duties.ts'
import {setRecordsBeginDate} from '../../../support/services/live.ts'
import type {RuleTestCases} from '../row.ts'

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule: 'prime-minister/complaint-answered-in-15-days',
      step: 'matter of the centre',
      arrange: async (t) => ({
        ...(await setUpTriagedPetition(t)),
        dueOn: '2027-01-19',
        perform: (onDay, form) => form.send({onDay, words: 'กำลังตรวจสอบ'}),
      }),
    },
    {
      rule: 'interior/matter-sent-on',
      async arrange(t) {
        const office = await setUpTriagedPetition(t)
        await (await office.sorted({receivedOn: '2027-01-15'})).proposed()
        return {
          ...office,
          dueOn: '2027-01-20',
          perform: (signedOn, form) => form.send({signedOn, outcome: 'approve'}),
        }
      },
    },
    {
      rule: 'interior/agency-reports-in-15-days',
      async arrange(t) {
        const office = await setUpSentReferralLetter(t)
        return {
          ...office,
          debtor: office.contact,
          dueOn: '2027-02-06',
          perform: (onDay, form) => form.send({onDay, words: 'ซ่อมแล้ว'}),
        }
      },
    },
    {
      rule: 'interior/silent-agency-reminded',
      secondDueOn: '2027-03-01',
      arrange: async (t) => ({
        ...(await setUpSentReferralLetter(t)),
        dueOn: '2027-02-14',
        perform: (onDay, form) => form.send({onDay, words: 'โทรศัพท์ถึงปลัดอำเภอ'}),
      }),
    },
    {
      rule: 'interior/monthly-report-sent',
      secondDueOn: '2027-03-10',
      async arrange(t) {
        const office = await setUpTriagedPetition(t)
        // The records begin after the report on December was due, so January's is the oldest overdue round.
        await setRecordsBeginDate(office.deps, 'records.centre', '2027-01-11')
        return {
          ...office,
          dueOn: '2027-02-10',
          perform: (sentOn, form) => form.send({sentOn}),
        }
      },
    },
    {
      rule: 'consumer-protection/consumer-told-four-things',
      arrange: async (t) => ({
        ...(await setUpConsumerDispute(t)),
        dueOn: '2027-01-04',
        perform: (noticesToldOn, form) => form.send({noticesToldOn, notices: [...consumerNotices]}),
      }),
    },
    {
      rule: 'consumer-protection/mediation-in-90-days',
      step: 'agreement',
      arrange: async (t) => ({
        ...(await setUpConsumerDispute(t, 'agreed')),
        dueOn: '2027-04-07',
        perform: (settledOn, form) => form.send({settledOn, terms: 'คืนเงิน'}),
      }),
    },
    {
      rule: 'consumer-protection/mediation-in-90-days',
      step: 'no agreement',
      arrange: async (t) => ({
        ...(await setUpConsumerDispute(t, 'again')),
        dueOn: '2027-04-07',
        perform: (unsettledKnownOn, form) => form.send({unsettledKnownOn, unsettledWhy: 'unwilling'}),
      }),
    },
    {
      rule: 'consumer-protection/unsettled-referred-in-30-days',
      arrange: async (t) => ({
        ...(await setUpConsumerDispute(t, 'failed')),
        dueOn: '2027-02-06',
        perform: (referredOn, form) => form.send({referredOn, opinion: 'ควรคืนเงิน'}),
      }),
    },
    {
      rule: 'public-sector-development/permission-in-time',
      step: 'decision',
      async arrange(t) {
        const office = await setUpPermitApplication(t)
        return {
          ...office,
          dueOn: '2027-01-30',
          async perform(decidedOn, form) {
            await form.send({decidedOn, decision: 'granted'})
            await office.take('telling', {toldOn: decidedOn})
          },
        }
      },
    },
    {
      rule: 'public-sector-development/permission-in-time',
      step: 'telling',
      async arrange(t) {
        const office = await setUpPermitApplication(t)
        await office.take('decision', {decidedOn: '2027-01-15', decision: 'granted'})
        return {
          ...office,
          dueOn: '2027-01-22',
          perform: (toldOn, form) => form.send({toldOn}),
        }
      },
    },
    {
      rule: 'public-sector-development/permission-delay-explained',
      secondDueOn: '2027-02-13',
      settlesEarlierRounds: true,
      arrange: async (t) => ({
        ...(await setUpPermitApplication(t)),
        dueOn: '2027-02-06',
        perform: (explainedOn, form) => form.send({explainedOn, why: 'รอตรวจสถานที่'}),
      }),
    },
  ],
  breaches: [
    {
      rule: 'interior/complaint-routed',
      async arrange(t) {
        const office = await setUpTriagedPetition(t)
        await office.matter.put({topic: 'การใช้อำนาจของเจ้าหน้าที่รัฐ', concernAskedOn: '2027-01-04', centreOnly: 1})
        return {...office, resolve: (form) => form.send({end: 'ours', words: 'เป็นเจ้าหน้าที่ของรัฐวิสาหกิจ'})}
      },
    },
  ],
  enforced: [
    {
      rules: ['interior/exempt-agencies-asked'],
      async prove(t) {
        const {matter} = await setUpTriagedPetition(t)
        t.like(await (await matter.proposed({outside: 'ศาลจังหวัดมุกดาหาร', asked: ''})).row(), {exempt: 1, asked: 1})
        t.like(await (await matter.proposed({asked: ''})).row(), {exempt: 0, asked: 0})
      },
    },
  ],
}
