import {chooseDemoTextsByLanguage} from '../../language.ts'
import {complaints as englishComplaints} from './en/complaints.ts'
import {gifts as englishGifts} from './en/gifts.ts'
import {minorCases as englishMinorCases} from './en/minor-cases.ts'
import {office as englishOffice} from './en/office.ts'
import {seriousCases as englishSeriousCases} from './en/serious-cases.ts'
import {complaints as thaiComplaints} from './th/complaints.ts'
import {gifts as thaiGifts} from './th/gifts.ts'
import {minorCases as thaiMinorCases} from './th/minor-cases.ts'
import {office as thaiOffice} from './th/office.ts'
import {seriousCases as thaiSeriousCases} from './th/serious-cases.ts'

export const complaintsText = chooseDemoTextsByLanguage(thaiComplaints, englishComplaints)
export const giftsText = chooseDemoTextsByLanguage(thaiGifts, englishGifts)
export const minorCasesText = chooseDemoTextsByLanguage(thaiMinorCases, englishMinorCases)
export const officeText = chooseDemoTextsByLanguage(thaiOffice, englishOffice)
export const seriousCasesText = chooseDemoTextsByLanguage(thaiSeriousCases, englishSeriousCases)
