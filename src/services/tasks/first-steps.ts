// What a new office does first in each module. The steps are shown on Today until all are done.
import {type Ability, type Caller, type Deps, modulesFor, type Reader, type Translate} from '#core'

/** Its texts are the messages `<messages>.label` and `.about`. It is done once `doneBy` finds a row. */
export type FirstStep = {
  messages: string
  href: string
  doneBy(db: Reader): {limit(rows: 1): {execute(): Promise<unknown[]>}}
}

/** `title` is a message key. The steps are in the order in which they can be taken. */
export type FirstSteps = {title: string; steps: FirstStep[]}

declare module '#core' {
  interface Module {
    /** Null for somebody whose work they are not. */
    firstSteps?(ability: Ability): Promise<FirstSteps | null>
  }
}

/** A step that was done stays done, so each process asks only until then. */
const doneSteps = new WeakMap<Deps, Set<string>>()

/** The lists that still have an open step. `isNewOffice` is asked only if there may be one. */
export async function openFirstSteps(deps: Deps, caller: Caller, isNewOffice: () => Promise<boolean>, t: Translate) {
  const done = doneSteps.getOrInsertComputed(deps, () => new Set())
  const isOpen = ({messages}: FirstStep) => !done.has(messages)
  const all = await Promise.all(modulesFor(deps, caller).map((module) => module.firstSteps?.(caller.ability)))
  const lists = all.flatMap((list) => list ?? [])
  const open = lists.flatMap(({steps}) => steps.filter(isOpen))
  if (open.length === 0 || !(await isNewOffice())) return []
  for (const step of open) if ((await step.doneBy(deps.db).limit(1).execute()).length > 0) done.add(step.messages)
  return lists
    .filter(({steps}) => steps.some(isOpen))
    .map(({title, steps}) => ({
      title: t(title),
      rows: steps.map((step, at) => ({
        place: at + 1,
        label: t(`${step.messages}.label`),
        note: t(isOpen(step) ? `${step.messages}.about` : 'home.stepDone'),
        href: step.href,
        isDone: !isOpen(step),
      })),
    }))
}
