// Builds the entries of the 'Record from paper' page other than the approval requests that are out for signature.
import {
  type Ability,
  type Action,
  type Caller,
  canSome,
  type Deps,
  modulesFor,
  type Subject,
  type Translate,
} from '#core'
import {availableTasks, splitIntoItems} from '#services/tasks'

/**
 * A link to a form that records a type of paper document at any time. With `choosesRecord`, `href` leads to a list in
 * which the user first chooses the record.
 */
type PaperForm = {label: string; href: string; choosesRecord: boolean; allows(ability: Ability): boolean}

declare module '#core' {
  interface Module {
    paperForms?: PaperForm[]
  }
}

export function paperForm<S extends Subject>(
  label: string,
  href: string,
  [action, subject]: [Action<S>, S],
  {choosesRecord = false} = {},
): PaperForm {
  return {label, href, choosesRecord, allows: (ability) => canSome(ability, action, subject)}
}

const formsFor = (deps: Pick<Deps, 'modules'>, ability: Ability) =>
  modulesFor(deps, {ability}).flatMap(({paperForms = []}) => paperForms.filter(({allows}) => allows(ability)))

export const recordsFromPaper = (deps: Pick<Deps, 'modules'>, ability: Ability): boolean =>
  canSome(ability, 'record', 'DecisionStep') || formsFor(deps, ability).length > 0

/**
 * Lists the records of all modules that await a signed document, and the forms with which the user may record other
 * documents from paper.
 */
export async function otherPapers(deps: Deps, caller: Caller, t: Translate) {
  const {tasks} = await availableTasks(deps, caller)
  return {
    waiting: tasks
      .flatMap(splitIntoItems)
      .filter(({isFromPaper}) => isFromPaper)
      .map(({label, verb = label, about, href, form = href, count}) => ({
        label: t(verb.key, verb.values),
        note: about ? t(about.key, about.values) : t('decision.list.paperCount', {count: count ?? 1}),
        href: form,
      })),
    forms: formsFor(deps, caller.ability).map(({label, href, choosesRecord}) => ({
      label: t(label),
      note: choosesRecord ? t('decision.list.paperChoose') : null,
      href,
    })),
  }
}
