import {setUpEmptyCommittee} from '../../../support/modules/committee/appointments.ts'
import {postAcceptedForm, setUpCommitteeWithMembers} from '../../../support/modules/committee/meetings.ts'
import type {DeadlineRuleTestCase, RuleTestCases} from '../row.ts'
import {checkAndListRuleResults} from '../scenarios.ts'

type Periods = {rule: string; kind: string; meetings: number; dueOn: string; secondDueOn: string}

const meetingsRow = ({rule, kind, meetings, dueOn, secondDueOn}: Periods): DeadlineRuleTestCase => ({
  rule,
  secondDueOn,
  async arrange(t) {
    const {
      deps,
      secretary: owner,
      members,
    } = await setUpCommitteeWithMembers(t, {kind, members: 1, today: '2026-10-01'})
    await checkAndListRuleResults({deps}, rule)
    return {
      deps,
      owner,
      dueOn,
      async perform(doneOn, form) {
        for (let number = 1; number <= meetings; number++)
          await form.send({number: String(number), doneOn, signer: members[0]!.name})
      },
    }
  },
})

export const rows: RuleTestCases = {
  deadlines: [
    {
      rule: 'civil-service/vacancy-filled-in-30-days',
      secondDueOn: '2027-02-10',
      async arrange(t) {
        const office = await setUpEmptyCommittee(t)
        for (const lastDay of ['2026-12-31', '2027-01-10']) await office.end(await office.appoint('elected'), lastDay)
        return {...office, dueOn: '2027-01-31', perform: (fromDay, {href}) => office.appointAt(href, {fromDay})}
      },
    },
    {
      rule: 'civil-service/subcommittee-renewed-in-60-days',
      secondDueOn: '2027-04-01',
      async arrange(t) {
        const office = await setUpEmptyCommittee(t)
        for (const toDay of ['2026-12-31', '2027-01-31']) await office.appoint('elected', {toDay})
        return {...office, dueOn: '2027-03-01', perform: (fromDay, {href}) => office.appointAt(href, {fromDay})}
      },
    },
    meetingsRow({
      rule: 'comptroller-general/audit-committee-meets',
      kind: 'audit',
      meetings: 1,
      dueOn: '2026-12-31',
      secondDueOn: '2027-03-31',
    }),
    meetingsRow({
      rule: 'prime-minister/good-governance-meets',
      kind: 'good-governance',
      meetings: 3,
      dueOn: '2027-09-30',
      secondDueOn: '2028-09-30',
    }),
  ],
  breaches: [
    {
      rule: 'civil-service/expert-fields-covered',
      async arrange(t) {
        const office = await setUpEmptyCommittee(t)
        await office.appoint('expert')
        return {...office, resolve: ({href}) => office.appointAt(href, {fields: ['human-resources', 'management']})}
      },
    },
    {
      rule: 'civil-service/officials-from-different-ministries',
      async arrange(t) {
        const office = await setUpEmptyCommittee(t)
        await office.appoint('elected', {ministry: 'กระทรวงมหาดไทย'})
        await office.appoint('elected', {ministry: 'กระทรวงมหาดไทย'})
        return {...office, resolve: (form) => form.send({ministry: 'กระทรวงการคลัง'})}
      },
    },
    {
      rule: 'civil-service/subcommittee-composition',
      async arrange(t) {
        const office = await setUpEmptyCommittee(t)
        await postAcceptedForm(t, office.owner, `${office.path}/members`, {
          way: 'post',
          capacity: 'chair',
          positionId: 'governor',
          fromDay: '2026-01-01',
        })
        for (const capacity of ['vice-chair', 'expert', 'expert', 'elected', 'elected', 'secretary'])
          await office.appoint(capacity)
        return {...office, resolve: ({href}) => office.appointAt(href)}
      },
    },
    {
      rule: 'civil-service/subcommittee-terms',
      async arrange(t) {
        const office = await setUpEmptyCommittee(t)
        await office.appoint('elected', {toDay: '2029-12-31'})
        await office.appoint('elected')
        return {...office, resolve: (form) => form.send({toDay: '2028-12-31'})}
      },
    },
    {
      rule: 'prime-minister/good-governance-composition',
      async arrange(t) {
        const office = await setUpEmptyCommittee(t, 'good-governance')
        await office.appoint('chair', {inspector: 'yes'})
        await office.appoint('local-council', {localExecutive: 'yes'})
        return {...office, resolve: (form) => form.send({localExecutive: 'no'})}
      },
    },
  ],
  enforced: [],
}
