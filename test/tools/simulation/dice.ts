import {hash} from 'node:crypto'

/**
 * Creates a deterministic random generator for one story. Each story has its own generator, so changing one story does
 * not affect the others under the same seed.
 */
export function createStoryRandom(seed: number, story: string) {
  let throws = 0
  const next = () => hash('sha256', `${seed} ${story} ${throws++}`, 'buffer').readUInt32BE() / 2 ** 32
  const between = (min: number, max: number) => min + Math.floor(next() * (max - min + 1))
  return {
    between,
    chance: (share: number) => next() < share,
    pick: <const T>(choices: readonly T[]) => choices[between(0, choices.length - 1)] as T,
  }
}

export type StoryRandom = ReturnType<typeof createStoryRandom>
