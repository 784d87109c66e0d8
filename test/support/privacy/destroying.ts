import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {checkAll} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import type {Client} from '../app.ts'
import {disposalsIn} from './disposals.ts'

type People = Record<'head' | 'chief' | 'governor', Client>

/** The head of HR with her disposal lists, on a day that can be moved. */
export function destroying(t: ExecutionContext, deps: Deps, {head, ...signers}: People) {
  const {offered, listed, hold} = disposalsIn(t, deps, signers)
  return {
    hold,
    on: (day: string) => Object.assign(deps.clock, {today: () => day}),
    offered: (kind: string) => offered(head, kind),
    listed: (kind: string) => listed(head, kind),
    /** Destroys all that has run out, and lets the rules look again. @returns the addresses on the list */
    async destroyed(kind: string): Promise<string[]> {
      const list = await listed(head, kind)
      await list.approve()
      t.deepEqual(new Set(await list.destroy()), new Set(['destroyed']))
      await checkAll(deps, {full: true})
      await runJobs(deps)
      t.deepEqual(await deps.db.selectFrom('job').select('kind').where('state', '=', 'failed').execute(), [])
      t.deepEqual((await verifyTrail(deps)).problems, [])
      return (await list.page()).lines.map(({href}: {href: string}) => href)
    },
  }
}
