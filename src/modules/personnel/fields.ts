// What the fields of this module's forms share.
import type {Translate} from '#core'
import type {Problem} from '#lib'
import type {Ctx, Fields, Option} from '#web'
import {problemAt} from '#web/fields'

/** Choices that are Thai terms in every language. */
export const plainOptions = (values: readonly string[]): Option[] => values.map((value) => ({value, label: value}))

/** The choice between a change and the correction of a mistake, each with its help. */
export const mannerOptions = (messages: string) => (t: Translate) =>
  ['change', 'correction'].map((value) => ({
    value,
    label: t(`${messages}.manner.${value}`),
    help: t(`${messages}.mannerHelp.${value}`),
  }))

/** For `adapt`: leaves all these fields out, so that their values are null. */
export const leftOut = (fields: Fields): object => Object.fromEntries(Object.keys(fields).map((name) => [name, null]))

/** A program that sends no version is told so, rather than that the record has changed. */
export const checkVersion = ({state}: Ctx, key = 'official.form.versionMissing'): Problem[] =>
  Number.isInteger(Number(state.body.version)) ? [] : [problemAt('version', key)]
