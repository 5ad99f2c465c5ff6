package dev.regente.sim.textbook;

/** A position or a direction vector in a drawing, in pixels; y grows downwards. */
record Point(double x, double y) {
    /** Returns the unit vector at this fraction of a full clockwise turn, starting at the top. */
    static Point onCircle(double turn) {
        return new Point(Math.sin(2 * Math.PI * turn), -Math.cos(2 * Math.PI * turn));
    }

    Point plus(Point direction, double times) {
        return new Point(x + direction.x * times, y + direction.y * times);
    }

    Point between(Point other, double share) {
        return new Point(x + (other.x - x) * share, y + (other.y - y) * share);
    }

    double distance(Point other) {
        return Math.sqrt((other.x - x) * (other.x - x) + (other.y - y) * (other.y - y));
    }

    /** Returns the direction to another point, with the length 1; upwards if both are the same. */
    Point towards(Point other) {
        double length = distance(other);
        return length < 1e-6 ? new Point(0, -1) : new Point((other.x - x) / length, (other.y - y) / length);
    }

    /** Returns this direction, turned left by a right angle. */
    Point left() {
        return new Point(y, -x);
    }

    @Override
    public String toString() {
        return Drawing.number(x) + " " + Drawing.number(y);
    }
}
