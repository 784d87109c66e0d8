import test from 'ava'
import {lastReleasedFormat} from '../support/releases/released-formats.ts'
import {assertUpgradesWhole} from '../support/releases/whole-upgrade.ts'

test.serial('a database of the last released format upgrades without losing data or breaking pages', async (t) => {
  await assertUpgradesWhole(t, lastReleasedFormat)
})
