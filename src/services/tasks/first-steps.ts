// What a new office does first in each module. The steps are shown on Today until all are done.
import {type Ability, type Caller, type Deps, modulesFor, type Reader, type Translate} from '#core'

/** Its texts are the messages `<messages>.label` and `.about`. It is done once `doneBy` finds a row. */
type RecordStep = {
  messages: string
  href: string
  doneBy(db: Reader): {limit(rows: 1): {execute(): Promise<unknown[]>}}
}

/** A step whose module knows already whether it is done. Its texts are message keys. It is shown in any office. */
type KnownStep = {label: string; about: string; href: string; isDone: boolean}

type FirstStep = RecordStep | KnownStep

/** `title` is a message key. The steps are in the order in which they can be taken. */
export type FirstSteps = {title: string; steps: FirstStep[]}

declare module '#core' {
  interface Module {
    /** Null for somebody whose work they are not. */
    firstSteps?(ability: Ability, deps: Deps): Promise<FirstSteps | null>
  }
}

/** A step that was done stays done, so each process asks only until then. */
const doneSteps = new WeakMap<Deps, Set<string>>()

const textsOf = (step: FirstStep) =>
  'isDone' in step ? step : {label: `${step.messages}.label`, about: `${step.messages}.about`}

/** The lists that still have an open step. `isNewOffice` is asked only if there may be one. */
export async function openFirstSteps(deps: Deps, caller: Caller, isNewOffice: () => Promise<boolean>, t: Translate) {
  const done = doneSteps.getOrInsertComputed(deps, () => new Set())
  const isOpen = (step: FirstStep) => ('isDone' in step ? !step.isDone : !done.has(step.messages))
  const all = await Promise.all(modulesFor(deps, caller).map((module) => module.firstSteps?.(caller.ability, deps)))
  const lists = all.flatMap((list) => list ?? [])
  const open = lists.flatMap(({steps}) => steps.filter((step) => 'doneBy' in step).filter(isOpen))
  const isNew = open.length > 0 && (await isNewOffice())
  const toCheck = isNew ? open : []
  for (const step of toCheck) if ((await step.doneBy(deps.db).limit(1).execute()).length > 0) done.add(step.messages)
  return lists
    .filter(({steps}) => steps.some((step) => isOpen(step) && (isNew || 'isDone' in step)))
    .map(({title, steps}) => ({
      title: t(title),
      rows: steps.map((step, at) => ({
        place: at + 1,
        label: t(textsOf(step).label),
        note: t(isOpen(step) ? textsOf(step).about : 'home.stepDone'),
        href: step.href,
        isDone: !isOpen(step),
      })),
    }))
}
