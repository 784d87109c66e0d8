import {chooseDemoTextsByLanguage} from '../../language.ts'
import {cases as englishCases} from './en/cases.ts'
import {desk as englishDesk} from './en/desk.ts'
import {field as englishField} from './en/field.ts'
import {handling as englishHandling} from './en/handling.ts'
import {permits as englishPermits} from './en/permits.ts'
import {cases as thaiCases} from './th/cases.ts'
import {desk as thaiDesk} from './th/desk.ts'
import {field as thaiField} from './th/field.ts'
import {handling as thaiHandling} from './th/handling.ts'
import {permits as thaiPermits} from './th/permits.ts'

export const casesText = chooseDemoTextsByLanguage(thaiCases, englishCases)
export const deskText = chooseDemoTextsByLanguage(thaiDesk, englishDesk)
export const fieldText = chooseDemoTextsByLanguage(thaiField, englishField)
export const handlingText = chooseDemoTextsByLanguage(thaiHandling, englishHandling)
export const permitsText = chooseDemoTextsByLanguage(thaiPermits, englishPermits)
