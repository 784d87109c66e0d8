import {chooseDemoTextsByLanguage} from '../../language.ts'
import {courses as englishCourses} from './en/courses.ts'
import {decorations as englishDecorations} from './en/decorations.ts'
import {courses as thaiCourses} from './th/courses.ts'
import {decorations as thaiDecorations} from './th/decorations.ts'

export const coursesText = chooseDemoTextsByLanguage(thaiCourses, englishCourses)
export const decorationsText = chooseDemoTextsByLanguage(thaiDecorations, englishDecorations)
