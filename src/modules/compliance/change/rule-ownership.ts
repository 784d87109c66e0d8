// Determines which role may change each compliance rule. Also holds helpers shared by the forms that change rules.
import {can, type Deps, type Role} from '#core'
import {forbidden, readJson} from '#lib'
import {type Ctx, parseQueryParams} from '#web'
import {findRootUnitId} from '../office-parameter.store.ts'
import {listRuleSubjects} from '../rule-subject.ts'
import {ruleChanges} from './change.store.ts'

/** Returns the role responsible for a subject's rules. The default is the Chief of the Provincial Office. */
export const findRoleResponsibleForRules = ({modules}: Deps, subject: string): Role =>
  listRuleSubjects(modules).find((each) => each.subject.name === subject)?.keeper ?? 'head-of-office'

/** Returns a function that says whether the user may change the rules of a subject. */
export async function createCanEditRulesPredicate(ctx: Ctx, deps: Deps): Promise<(subject: string) => boolean> {
  const unitId = await findRootUnitId(deps.db)
  return (subject) =>
    can(ctx.state.caller.ability, 'edit', 'RuleChange', {unitId, keeper: findRoleResponsibleForRules(deps, subject)})
}

/**
 * Requires permission to change a subject's rules, and returns the province's unit ID and the responsible role.
 * @throws Refusal forbidden
 */
export async function requireRuleEditor(ctx: Ctx, deps: Deps, subject: string) {
  const ownership = {unitId: (await findRootUnitId(deps.db)) ?? '', keeper: findRoleResponsibleForRules(deps, subject)}
  if (!can(ctx.state.caller.ability, 'edit', 'RuleChange', ownership)) throw forbidden()
  return ownership
}

export const captureSubmittedForm = ({path, state}: Ctx) => ({path, values: state.body})

/** Loads the form values of the withdrawn draft that `?copy=` names. */
export async function loadCopiedDraftValues(ctx: Ctx, {db}: Deps): Promise<object | null> {
  const {copy} = parseQueryParams(ctx)
  const change = copy ? await ruleChanges.one(db, ctx.state.caller.ability, copy) : null
  return change ? readJson(change.typed).values : null
}

type Wording = {title: string; titleEn: string | null; remedy: string; remedyEn: string | null}

export const toBilingualRuleWording = ({title, titleEn, remedy, remedyEn}: Wording) => ({
  title: {th: title, en: titleEn ?? title},
  remedy: {th: remedy, en: remedyEn ?? remedy},
})
