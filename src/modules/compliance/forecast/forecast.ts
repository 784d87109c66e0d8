export const forecastJob = 'compliance.forecast'

/** How far pages look unless they are asked for more. */
export const usualDays = 90

export const mostDays = 366
