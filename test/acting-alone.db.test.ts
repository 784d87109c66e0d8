// Each account of the smallest office acts alone. `SEED=7 npx ava test/acting-alone.db.test.ts` plays other sequences.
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

/** The gains with a notice, and the accepted forms. Without them, moves that no longer reach their forms would pass. */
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
  onceOf(test)(`the ${who} account gains nothing alone without a lasting notice`, async (t) => {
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
    // in other sequences he may shut a form before its turn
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
