// Compares every ready report with its independent calculation, on the first day of each quarter and on 1 December.
import {modulesWithLists} from '../../../support/pages/every-list.ts'
import {readReadyReports} from '../../../support/reports/expected.ts'
import type {SimulatedStaffPosition} from '../model/records.ts'
import {defineSimulationCheck} from './check.ts'

/** The posts that have the roles of the example's accounts. */
const posts: Record<string, SimulatedStaffPosition> = {
  'hr-head': 'hr',
  'chief-auditor': 'chiefAuditor',
  'centre-head': 'centreHead',
  'control-secretary': 'secretary',
  governor: 'governor',
  secretary: 'secretary',
}

export const readyReportsCheck = defineSimulationCheck({
  name: 'ready reports',
  compares: ['reports with an answer', 'empty reports'],
  begin: (office, compare) => async () => {
    if (!/-(01|04|07|10|12)-01$/.test(office.today)) return
    async function signIn(account: string) {
      const post = posts[account]
      if (!post) throw new Error(`no post has the role of ${account}`)
      const own = office.db
        .selectFrom('account')
        .select('accountName as username')
        .where('id', '=', office.model.holder(post).accountId)
      return {client: await office.client(post), ...(await own.executeTakeFirstOrThrow())}
    }
    for (const module of modulesWithLists)
      for (const {title, shown, expected} of await readReadyReports(office.program.deps, module, signIn))
        compare(Object.keys(expected).length > 0 ? 'reports with an answer' : 'empty reports', title, shown, expected)
  },
})
