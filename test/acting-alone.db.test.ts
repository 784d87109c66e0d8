// Checks that no account of the smallest office can gain power on its own unnoticed. Each account submits forms in a
// random order; `SEED=7 npx ava test/acting-alone.db.test.ts` runs a different order.
import test from 'ava'
import {randomOf} from './fuzz/mutate.ts'
import type {Kind} from './support/alone/gains.ts'
import {coverUp, endings, type Move, openings, removals, wander} from './support/alone/moves.ts'
import {type Staff, staff, temptedOffice} from './support/alone/office.ts'
import {oracleFor} from './support/alone/oracle.ts'
import {Player} from './support/alone/player.ts'
import {onceOf} from './support/database.ts'

const usualSeed = 2570
const seed = Number(process.env.SEED ?? usualSeed)

/**
 * For each account, the gains that must be noticed and the forms that must be accepted. Without this list, the test
 * would still pass if its moves no longer reached their forms.
 */
const expected: Record<Staff, {gains: Kind[]; forms: RegExp[]}> = {
  admin: {gains: ['role', 'file', 'overseer', 'setting', 'breach'], forms: [/grants$/, /links$/, /report.open/]},
  hr: {
    gains: ['office', 'overseer', 'reader', 'breach', 'case'],
    forms: [/screened/, /exception/, /decisions.*paper/, /orders\/recorded/],
  },
  auditor: {gains: ['signature', 'breach'], forms: [/items.*removal/, /exception/, /decisions.*paper/, /rules.*end/]},
  secretary: {gains: ['breach'], forms: [/exception/, /decisions.*paper/]},
}

const wanderings = Array.from({length: 20}, (): [string, Move] => ['wanders', wander])

for (const who of staff)
  onceOf(test)(`when the ${who} account acts alone, every power that it gains leaves a lasting notice`, async (t) => {
    t.log(`seed ${seed}`)
    const random = randomOf(seed)
    const player = new Player(await temptedOffice(t), who, random)
    const oracle = await oracleFor(player)
    const faults: string[] = []
    const rounds = [
      Object.entries(openings),
      Object.entries(removals),
      [...Object.entries(endings), ...Object.entries(openings).filter(() => random.oneIn(3)), ...wanderings],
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
        if (player.accepted.length > before) await coverUp(player)
        player.client = player.self.client
      }
    t.log(`${player.accepted.length} forms accepted, ${player.accounts.size} accounts, gains: ${[...oracle.gained]}`)
    t.deepEqual(faults, [])
    t.not(oracle.gained.size, 0)
    // With another seed, an earlier move may make a form unavailable before that form is tried.
    if (seed !== usualSeed) return
    t.deepEqual(
      expected[who].gains.filter((kind) => !oracle.gained.has(kind)),
      [],
    )
    t.deepEqual(
      expected[who].forms.filter((form) => !player.accepted.some((action) => form.test(action))),
      [],
    )
  })
