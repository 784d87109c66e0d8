import {slices} from '#app/modules.ts'
import {judgedOf} from '#modules/compliance/judged.ts'

/** All subjects that the rules judge. */
export const subjects = judgedOf(slices).map(({subject}) => subject)
