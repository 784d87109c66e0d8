// Who may change which rule, and what the forms of all changes share.
import {can, type Deps, type Role} from '#core'
import {forbidden, readJson} from '#lib'
import {type Ctx, queryOf} from '#web'
import {provinceUnit} from '../office-parameter.store.ts'
import {ruleSubjectsOf} from '../rule-subject.ts'
import {ruleChanges} from './change.store.ts'

/** Returns the role responsible for a subject's rules. The default is the Chief of the Provincial Office. */
export const keeperOf = ({modules}: Deps, subject: string): Role =>
  ruleSubjectsOf(modules).find((each) => each.subject.name === subject)?.keeper ?? 'head-of-office'

/** Returns a function that says whether the user may change the rules of a subject. */
export async function keepsRules(ctx: Ctx, deps: Deps): Promise<(subject: string) => boolean> {
  const unitId = await provinceUnit(deps.db)
  return (subject) => can(ctx.state.caller.ability, 'edit', 'RuleChange', {unitId, keeper: keeperOf(deps, subject)})
}

/**
 * Requires permission to change a subject's rules, and returns the province's unit ID and the responsible role.
 * @throws Refusal forbidden
 */
export async function requireKeeper(ctx: Ctx, deps: Deps, subject: string) {
  const keeping = {unitId: (await provinceUnit(deps.db)) ?? '', keeper: keeperOf(deps, subject)}
  if (!can(ctx.state.caller.ability, 'edit', 'RuleChange', keeping)) throw forbidden()
  return keeping
}

export const typedIn = ({path, state}: Ctx) => ({path, values: state.body})

/** Loads the form values of the withdrawn draft that `?copy=` names. */
export async function copiedValues(ctx: Ctx, {db}: Deps): Promise<object | null> {
  const {copy} = queryOf(ctx)
  const change = copy ? await ruleChanges.one(db, ctx.state.caller.ability, copy) : null
  return change ? readJson(change.typed).values : null
}

type Wording = {title: string; titleEn: string | null; remedy: string; remedyEn: string | null}

export const wordingOf = ({title, titleEn, remedy, remedyEn}: Wording) => ({
  title: {th: title, en: titleEn ?? title},
  remedy: {th: remedy, en: remedyEn ?? remedy},
})
