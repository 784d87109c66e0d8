import {hash} from 'node:crypto'

/** Each story has dice of its own, so a change of one leaves the others of that seed as they were. */
export function diceFor(seed: number, story: string) {
  let throws = 0
  const next = () => hash('sha256', `${seed} ${story} ${throws++}`, 'buffer').readUInt32BE() / 2 ** 32
  const between = (min: number, max: number) => min + Math.floor(next() * (max - min + 1))
  return {
    between,
    chance: (share: number) => next() < share,
    pick: <const T>(choices: readonly T[]) => choices[between(0, choices.length - 1)] as T,
  }
}

export type Dice = ReturnType<typeof diceFor>
