// The setup checklist of each module, for an office that is new to Mukda. The Today page shows the steps until all are
// done.
import {type Ability, type Caller, type Deps, listEnabledModules, type Reader, type Translate} from '#core'

/**
 * A setup step that is complete once `doneBy` finds a row. Its texts are the messages `<messages>.label` and
 * `<messages>.about`.
 */
type RecordStep = {
  messages: string
  href: string
  doneBy(db: Reader): {limit(rows: 1): {execute(): Promise<unknown[]>}}
}

/**
 * An item in a module's setup checklist for which the module supplies `isDone` directly, instead of a query. `label`
 * and `about` are message keys. It is shown even in an office that is no longer new to Mukda.
 */
type KnownStep = {label: string; about: string; href: string; isDone: boolean}

type FirstStep = RecordStep | KnownStep

/** A module's setup checklist. `title` is a message key, and the steps are in the order in which they can be done. */
export type SetupChecklist = {title: string; steps: FirstStep[]}

declare module '#core' {
  interface Module {
    /** Returns the module's setup checklist, or null if the user is not responsible for these steps. */
    firstSteps?(ability: Ability, deps: Deps): Promise<SetupChecklist | null>
  }
}

/** Caches the completed steps. A completed step stays complete, so the process does not query it again. */
const doneSteps = new WeakMap<Deps, Set<string>>()

const textsOf = (step: FirstStep) =>
  'isDone' in step ? step : {label: `${step.messages}.label`, about: `${step.messages}.about`}

/**
 * Returns the setup checklists that still have an incomplete step. `isNewOffice` is called only if a step may be
 * incomplete.
 */
export async function listIncompleteSetupChecklists(
  deps: Deps,
  caller: Caller,
  isNewOffice: () => Promise<boolean>,
  t: Translate,
) {
  const done = doneSteps.getOrInsertComputed(deps, () => new Set())
  const isOpen = (step: FirstStep) => ('isDone' in step ? !step.isDone : !done.has(step.messages))
  const all = await Promise.all(
    listEnabledModules(deps, caller).map((module) => module.firstSteps?.(caller.ability, deps)),
  )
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
