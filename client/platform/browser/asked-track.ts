import { trackWith, type Track } from '../../../shared/learning/course/course.ts';

/** The track that the address names. The opening page is on several, and leads on into this one. */
export function askedTrack(): Track | undefined {
  return trackWith(new URLSearchParams(location.search).get('track'));
}
