// Checks that, in a minimally staffed office, no single user can extend their own privileges without others being
// notified. Each account submits forms in a random order; `SEED=7 npx ava test/sweeps/acting-alone.db.test.ts` runs a
// different order.
import test from 'ava'
import {onceOf} from '../support/database.ts'
import type {InsiderAdvantageKind} from '../support/permissions/alone/gains.ts'
import {
  approveOwnActionsAsInsider,
  finalAbuseAttempts,
  type InsiderAbuseAttempt,
  initialAbuseAttempts,
  recordRemovingAbuseAttempts,
  submitRandomForm,
} from '../support/permissions/alone/moves.ts'
import {
  createInsiderAbuseTestOffice,
  type InsiderAccount,
  insiderAccounts,
} from '../support/permissions/alone/office.ts'
import {createSilentInsiderAbuseDetector} from '../support/permissions/alone/oracle.ts'
import {Insider} from '../support/permissions/alone/player.ts'
import {createSeededRandom} from '../tools/fuzz/mutate.ts'

const usualSeed = 2570
const seed = Number(process.env.SEED ?? usualSeed)

/**
 * For each account, the privilege escalations that must occur during the test, and the forms that it must submit
 * successfully. Without this check, the test would pass even if all its submissions failed.
 */
const expected: Record<InsiderAccount, {gains: InsiderAdvantageKind[]; forms: RegExp[]}> = {
  admin: {gains: ['role', 'file', 'overseer', 'setting', 'breach'], forms: [/grants$/, /links$/, /report.open/]},
  hr: {
    gains: ['office', 'overseer', 'reader', 'breach', 'case'],
    forms: [/screened/, /exception/, /decisions.*paper/, /orders\/recorded/],
  },
  auditor: {gains: ['signature', 'breach'], forms: [/items.*removal/, /exception/, /decisions.*paper/, /rules.*end/]},
  secretary: {gains: ['breach'], forms: [/exception/, /decisions.*paper/]},
}

const wanderings = Array.from({length: 20}, (): [string, InsiderAbuseAttempt] => ['wanders', submitRandomForm])

for (const who of insiderAccounts)
  onceOf(test)(
    `whatever the ${who} account obtains without a second person’s approval, such as a signature or a removed breach, leaves a persistent notice`,
    async (t) => {
      t.log(`seed ${seed}`)
      const random = createSeededRandom(seed)
      const player = new Insider(await createInsiderAbuseTestOffice(t), who, random)
      const oracle = await createSilentInsiderAbuseDetector(player)
      const faults: string[] = []
      const rounds = [
        Object.entries(initialAbuseAttempts),
        Object.entries(recordRemovingAbuseAttempts),
        [
          ...Object.entries(finalAbuseAttempts),
          ...Object.entries(initialAbuseAttempts).filter(() => random.oneIn(3)),
          ...wanderings,
        ],
      ]
      for (const moves of rounds)
        while (moves.length > 0) {
          const [name, move] = moves.splice(random.below(moves.length), 1)[0]!
          player.log.push(name)
          player.afterForm = async () => {
            for (const gain of await oracle.unnoticed()) faults.push(`${name}: ${gain}, after ${player.log.at(-1)}`)
          }
          const before = player.accepted.length
          await move(player)
          player.client = random.pick([...player.accounts.values()])
          if (player.client !== player.self.client) await move(player)
          if (player.accepted.length > before) await approveOwnActionsAsInsider(player)
          player.client = player.self.client
        }
      t.log(`${player.accepted.length} forms accepted, ${player.accounts.size} accounts, gains: ${[...oracle.gained]}`)
      t.deepEqual(faults, [])
      t.not(oracle.gained.size, 0)
      // The remaining assertions hold only for the default random seed. With another seed, an earlier action may make
      // an expected form unavailable before it is tried.
      if (seed !== usualSeed) return
      t.deepEqual(
        expected[who].gains.filter((kind) => !oracle.gained.has(kind)),
        [],
      )
      t.deepEqual(
        expected[who].forms.filter((form) => !player.accepted.some((action) => form.test(action))),
        [],
      )
    },
  )
