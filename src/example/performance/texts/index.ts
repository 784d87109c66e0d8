import {chooseDemoTextsByLanguage} from '../../language.ts'
import {agreements as englishAgreements} from './en/agreements.ts'
import {appraisals as englishAppraisals} from './en/appraisals.ts'
import {agreements as thaiAgreements} from './th/agreements.ts'
import {appraisals as thaiAppraisals} from './th/appraisals.ts'

export const agreementsText = chooseDemoTextsByLanguage(thaiAgreements, englishAgreements)
export const appraisalsText = chooseDemoTextsByLanguage(thaiAppraisals, englishAppraisals)
