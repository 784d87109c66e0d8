import {auditedAgency} from '../../support/audit/follow-up.ts'
import type {Rows} from '../row.ts'

export const rows: Rows = {
  deadlines: [
    {
      rule: 'comptroller-general/finding-followed-up',
      secondDueOn: '2027-05-10',
      async arrange(t) {
        const {deps, chief, issued} = await auditedAgency(t)
        await issued()
        return {
          deps,
          owner: chief.client,
          dueOn: '2027-03-11',
          perform: (onDay, form) => form.send({onDay, words: 'โทรศัพท์ติดตาม'}),
        }
      },
    },
  ],
  breaches: [],
  enforced: [],
}
