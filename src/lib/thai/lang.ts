export type Lang = 'th' | 'en'
