import test from 'ava'
import {onceOf} from '../../support/database.ts'
import {playCorrections} from './play.ts'

onceOf(test)('invariants, copies and access stay right while the example province changes its mind', async (t) => {
  t.timeout(10 * 60_000)
  const {faults, accepted} = await playCorrections(t, 1, 120)
  t.deepEqual(faults, [])
  t.true(accepted.size > 40, `only ${accepted.size} different forms were accepted`)
})
