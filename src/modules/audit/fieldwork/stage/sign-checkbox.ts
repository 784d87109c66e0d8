import {field} from '#web'

/** Builds the checkbox that signs what the form saves, so that signing needs no separate form. */
export const buildSignOnSaveCheckbox = (what: 'programme' | 'paper') =>
  field.checkbox({label: `stage.sign.${what}`, help: `stage.sign.${what}Help`})
