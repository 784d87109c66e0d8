// Builds the links below the list of what is out for signature, from which users enter other paper documents.
import {
  type Ability,
  type Action,
  type Caller,
  canSome,
  type Deps,
  listDeclaredDocuments,
  listEnabledModules,
  type Subject,
  type Translate,
} from '#core'
import {collectAvailableTasks} from '#services/tasks'

/**
 * A link to a form that records a type of paper document at any time. With `choosesRecord`, `href` leads to a list in
 * which the user first chooses the record.
 */
type PaperForm = {
  label: string
  href: string
  permission: {[S in Subject]: [Action<S>, S]}[Subject]
  choosesRecord?: boolean
}

declare module '#core' {
  interface DocumentDeclaration {
    /** The document's link under 'Record another document', shown to the users who have its `permission`. */
    paperForm?: PaperForm
  }
}

const listAllowedForms = (deps: Pick<Deps, 'modules'>, ability: Ability) =>
  listDeclaredDocuments(listEnabledModules(deps, {ability}))
    .flatMap(({paperForm}) => paperForm ?? [])
    .filter(({permission: [action, subject]}) => canSome(ability, action, subject))

export const canRecordAnyActionFromPaper = (deps: Pick<Deps, 'modules'>, ability: Ability): boolean =>
  canSome(ability, 'record', 'DecisionStep') || listAllowedForms(deps, ability).length > 0

/**
 * Lists the tasks that ask for an outcome from paper, such as that of a meeting, and the forms with which the user may record other
 * documents from paper.
 */
export async function listPaperEntryOptions(deps: Deps, caller: Caller, t: Translate) {
  const {tasks} = await collectAvailableTasks(deps, caller)
  return {
    waiting: tasks
      .filter(({isFromPaper}) => isFromPaper)
      .map(({label, verb = label, about, href, form = href, count}) => ({
        label: t(verb.key, verb.values),
        note: about ? t(about.key, about.values) : t('decision.list.paperCount', {count: count ?? 1}),
        href: form,
      })),
    forms: listAllowedForms(deps, caller.ability).map(({label, href, choosesRecord}) => ({
      label: t(label),
      note: choosesRecord ? t('decision.list.paperChoose') : null,
      href,
    })),
  }
}
