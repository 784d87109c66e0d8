import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import type {Client} from '../../app.ts'
import {createRecordDisposalActions} from './disposals.ts'

type People = Record<'head' | 'chief' | 'governor', Client>

/**
 * Returns functions with which the head of HR creates and carries out disposal lists. `on` changes the current date.
 */
export function createHrRecordDisposalActions(t: ExecutionContext, deps: Deps, {head, ...signers}: People) {
  const {offered, listed, hold} = createRecordDisposalActions(t, deps, signers)
  return {
    hold,
    on: (day: string) => Object.assign(deps.clock, {today: () => day}),
    offered: (kind: string) => offered(head, kind),
    listed: (kind: string) => listed(head, kind),
    /**
     * Destroys all records of a type whose retention period has expired, and reruns the compliance check.
     * @returns The paths of the records on the disposal list.
     */
    async destroyed(kind: string): Promise<string[]> {
      const list = await listed(head, kind)
      await list.approve()
      t.deepEqual(new Set(await list.destroy()), new Set(['destroyed']))
      await runComplianceCheck(deps, {full: true})
      await runJobs(deps)
      t.deepEqual(await deps.db.selectFrom('job').select('kind').where('state', '=', 'failed').execute(), [])
      t.deepEqual((await verifyTrail(deps)).problems, [])
      return (await list.page()).lines.map(({href}: {href: string}) => href)
    },
  }
}
