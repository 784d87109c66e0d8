import {defineEveryPageTests} from './every-page.ts'

defineEveryPageTests('th')
